import type { Reply, Request, Result } from '../../../../core/models/client.ts';
import type { BugDefinition } from '../../../../core/protocol/definition.ts';
import { ForgetfulCell } from '../../../../core/protocol/forgetful-cell.ts';
import { ReplicatedMachine } from '../../../../core/protocol/replicated-machine.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { Raft } from '../raft.ts';

/** Keeps votedFor in memory, so a restart loses it. */
class VoteNotPersisted extends Raft {
  override readonly votedFor = new ForgetfulCell<NodeId | null>(null);
}

/** Keeps currentTerm in memory, so a restart resets it to 0. */
class TermNotPersisted extends Raft {
  override readonly currentTerm = new ForgetfulCell(0);
}

/** Sends messages without waiting for the disk sync. */
class SendsBeforeSync extends Raft {
  override machine = new (class extends ReplicatedMachine {
    override reply(client: NodeId, { session, sequence }: Request, result: Result): void {
      const answer: Reply = { type: 'Reply', session, sequence, result };
      this.host.sendUnforced(client, answer);
    }
  })(this.host);

  override send(...[to, message]: Parameters<Raft['sendUnforced']>): void {
    this.sendUnforced(to, message);
  }
}

export const persistenceBugs: readonly BugDefinition[] = [
  {
    name: 'vote-not-persisted',
    about: 'votedFor is not persisted, so a server that restarts can vote twice in one term.',
    source: 'Ongaro & Ousterhout 2014, Figure 2. A server must persist votedFor before it responds to an RPC.',
    caughtBy: 'vote-durability',
    shownBy: 'restarts-during-elections',
    node: VoteNotPersisted,
  },
  {
    name: 'term-not-persisted',
    about: 'currentTerm is not persisted, so a server that restarts accepts messages from old terms.',
    source: 'Ongaro & Ousterhout 2014, Figure 2. A server must persist currentTerm before it responds to an RPC.',
    caughtBy: 'vote-durability',
    shownBy: 'restarts-during-elections',
    node: TermNotPersisted,
  },
  {
    name: 'sends-before-sync',
    about: 'A server sends messages before the state that they depend on is durable.',
    source:
      'Ongaro & Ousterhout 2014, Figure 2. Persistent state is "updated on stable storage before responding to RPCs".',
    caughtBy: 'vote-durability',
    shownBy: 'leader-crash',
    node: SendsBeforeSync,
  },
];
