/**
 * The files that exercises may import from this folder. They're compiled with the harness, so a page with many
 * exercises has them once. They import the harness file by file, because `#harness` includes them.
 */
export * from './client-operations.ts';
export * from './client-requests.ts';
export * from './election-laws.ts';
export * from './election/cluster.ts';
export * from './election/deeds.ts';
export * from './election/protocol.ts';
export * from './election/referee.ts';
export * from './election/rivals.ts';
export * from './election/stage.ts';
export * from './election/walks.ts';
export * from './linearizable-history.ts';
export * from './quorum-laws.ts';
export * from './quorum-walk/moves.ts';
export * from './quorum-walk/referee.ts';
export * from './quorum-walk/walk.ts';
export * from './raft-log/client.ts';
export * from './raft-log/elections.ts';
export * from './raft-log/network.ts';
export * from './raft-stage.ts';
export * from './register-game.ts';
export * from './register-stage.ts';
export * from './versions.ts';
export * from './whiteboards.ts';
