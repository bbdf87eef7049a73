// All that older releases export from exercises/shared/. They exported every name of these files, so each of those
// names has to stay.
export * from '../../../exercises/shared/client-operations.ts';
export * from '../../../exercises/shared/client-requests.ts';
export * from './election-laws.ts';
export * from '../../../exercises/shared/election/cluster.ts';
export * from './election/deeds.ts';
export * from '../../../exercises/shared/election/protocol.ts';
export * from './election/referee.ts';
export * from '../../../exercises/shared/election/rivals.ts';
export * from './election/fixture.ts';
export * from './election/stage.ts';
export * from '../../../exercises/shared/election/walks.ts';
export * from '../../../exercises/shared/linearizable-history.ts';
export * from './quorum-laws.ts';
export * from '../../../exercises/shared/quorum-walk/moves.ts';
export * from './quorum-walk/referee.ts';
export * from './quorum-walk/walk.ts';
export * from '../../../exercises/shared/raft-log/client.ts';
export * from '../../../exercises/shared/raft-log/elections.ts';
export * from './raft-log/network.ts';
export * from './raft-fixture.ts';
export * from './raft-stage.ts';
export * from './register-fixture.ts';
export * from './register-game.ts';
export * from './register-stage.ts';
export * from '../../../exercises/shared/versions.ts';
export * from './whiteboards.ts';
