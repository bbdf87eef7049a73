// An election that's right in exercise 06 may rely on a part of that file which isn't carried. The tests of 11 can't show
// that, because people usually carry before they have written any of its steps. So the tests of 06 get a trial: the stub
// of 11 with that election in it, and with steps that only send and answer heartbeats.
import { CodeFile } from '../attempt/move-code.ts';
import { withElection } from './election.ts';

/**
 * An attempt at 06, in which the election runs with the given code of 11. There's none in a course that hands out the
 * blank class as the stub, because there people write that code themselves.
 */
export function trialOf(election: string, stub: string): string | undefined {
  if (new CodeFile(stub).named('RaftServer.sendEntries') === undefined) return undefined;
  const given = withElection(election, stub)
    .replace("this.disk.write('log', linesOf(log));", "this.disk.write('log', log);")
    .replace(/^.* class Election extends Server/m, (head) => `${LOG_AS_LINES}\n${head}WithLines`)
    .replace('export class RaftServer ', 'class GivenRaftServer ');
  return `${given}\n${HEARTBEATS_ONLY}`;
}

/** The tests of 06 hand over a log of terms, and look for it in the first write. After that, it can be as it is in 11. */
const LOG_AS_LINES = `
abstract class ServerWithLines extends Server {
  constructor(stored) {
    super(stored);
    const log = this.disk.read('log');
    if (typeof log === 'string') return;
    this.disk.write('log', linesOf(log.map((term) => ({ term, command: 'x' }))));
    this.disk.flush();
  }
}`;

/** These steps send the heartbeats of 06. A real log can't read those, so the election mustn't send any itself. */
const HEARTBEATS_ONLY = `
export class RaftServer extends GivenRaftServer {
  override sendEntries(follower) {
    super.send(follower, { type: 'AppendEntries', term: this.currentTerm, leaderId: this.id });
  }

  override handleAppendEntries(_request, leader) {
    super.send(leader, { type: 'AppendEntriesReply', term: this.currentTerm });
  }

  override handleAppendEntriesReply() {}

  override send(to, message) {
    super.send(to, checkSentByElection(message));
  }

  override broadcast(message) {
    super.broadcast(checkSentByElection(message));
  }
}

function checkSentByElection(message) {
  if (message.type !== 'AppendEntries' && message.type !== 'AppendEntriesReply') return message;
  throw new Error(\`The election sends \${message.type} itself, without the fields that 11 adds.\`);
}`;
