import { defineProtocol, type Handlers, Node, type NodeId } from '../../../../src/api/index.ts';
import { type Answer, type Ask, RegisterClient } from './register-client.ts';

type Ballot = readonly [round: number, leader: number];

interface Proposal {
  readonly request: number;
  readonly from: NodeId;
  readonly value: string;
}

interface Accepted {
  readonly ballot: Ballot;
  readonly proposal: Proposal;
}

type Internal =
  | { readonly type: 'Prepare'; readonly ballot: Ballot }
  | { readonly type: 'Promise'; readonly ballot: Ballot; readonly accepted: Accepted | null }
  | { readonly type: 'Accept'; readonly ballot: Ballot; readonly proposal: Proposal }
  | { readonly type: 'Accepted'; readonly ballot: Ballot }
  | { readonly type: 'Decided'; readonly ballot: Ballot; readonly proposal: Proposal };

const compare = (a: Ballot, b: Ballot) => a[0] - b[0] || a[1] - b[1];

/** Paxos for one value, as in Stateright's examples (paxos.rs): servers, then clients. */
export class PaxosServer extends Node<Internal | Answer> implements Handlers<Internal | Ask> {
  private readonly servers = this.nodesOf('server');
  private ballot: Ballot = [0, 0];
  private proposal: Proposal | null = null;
  /** Indexed by node, so that the order of replies is not part of the state. */
  private promises: ({ readonly vote: Accepted | null } | null)[] = this.servers.map(() => null);
  private accepts: boolean[] = this.servers.map(() => false);
  private accepted: Accepted | null = null;
  private decided = false;

  private tell(message: Internal): void {
    for (const server of this.servers) if (server !== this.id) this.send(server, message);
  }

  onPut(from: NodeId, { request, value }: { readonly request: number; readonly value: string }): void {
    if (this.decided || this.proposal !== null) return;
    this.proposal = { request, from, value };
    this.ballot = [this.ballot[0] + 1, this.id];
    this.promises = this.servers.map(() => null);
    this.promises[this.id] = { vote: this.accepted };
    this.accepts = this.servers.map(() => false);
    this.tell({ type: 'Prepare', ballot: this.ballot });
  }

  onGet(from: NodeId, { request }: { readonly request: number }): void {
    if (this.decided) this.send(from, { type: 'GetOk', request, value: this.accepted!.proposal.value });
  }

  onPrepare(from: NodeId, { ballot }: { readonly ballot: Ballot }): void {
    if (this.decided || compare(this.ballot, ballot) >= 0) return;
    this.ballot = ballot;
    this.send(from, { type: 'Promise', ballot, accepted: this.accepted });
  }

  onPromise(from: NodeId, { ballot, accepted }: { readonly ballot: Ballot; readonly accepted: Accepted | null }): void {
    if (this.decided || compare(this.ballot, ballot) !== 0) return;
    this.promises[from] = { vote: accepted };
    // Stateright counts every insertion as a state change.
    this.mark('inserted');
    const answers = this.promises.filter((answer) => answer !== null);
    if (answers.length !== this.majority) return;
    const votes = answers.flatMap(({ vote }) => (vote === null ? [] : [vote]));
    const latest = votes.sort((a, b) => compare(b.ballot, a.ballot))[0];
    this.proposal = this.choose(latest?.proposal ?? null) ?? this.proposal;
    this.accepted = { ballot, proposal: this.proposal! };
    this.accepts[this.id] = true;
    this.tell({ type: 'Accept', ballot, proposal: this.proposal! });
  }

  /** The value that must be proposed instead of the node's own. */
  protected choose(reported: Proposal | null): Proposal | null {
    return reported;
  }

  private get majority(): number {
    return Math.floor(this.servers.length / 2) + 1;
  }

  onAccept(from: NodeId, { ballot, proposal }: Accepted): void {
    if (this.decided || compare(this.ballot, ballot) > 0) return;
    this.ballot = ballot;
    this.accepted = { ballot, proposal };
    this.send(from, { type: 'Accepted', ballot });
  }

  onAccepted(from: NodeId, { ballot }: { readonly ballot: Ballot }): void {
    if (this.decided || compare(this.ballot, ballot) !== 0) return;
    this.accepts[from] = true;
    this.mark('inserted');
    if (this.accepts.filter(Boolean).length !== this.majority) return;
    this.decided = true;
    const proposal = this.proposal!;
    this.tell({ type: 'Decided', ballot, proposal });
    this.send(proposal.from, { type: 'PutOk', request: proposal.request });
  }

  onDecided(_from: NodeId, { ballot, proposal }: Accepted): void {
    if (this.decided) return;
    this.ballot = ballot;
    this.accepted = { ballot, proposal };
    this.decided = true;
  }
}

/** Planted bug: proposes its own value even if another was accepted. */
class StubbornServer extends PaxosServer {
  protected override choose(): null {
    return null;
  }
}

export const smallPaxos = defineProtocol({
  name: 'small-paxos',
  about: 'Paxos for one value.',
  source: 'github.com/stateright/stateright, examples/paxos.rs',
  node: { server: PaxosServer, client: RegisterClient },
  roles: { server: 3, client: 2 },
  countedRole: 'client',
  nodes: 5,
  marks: { inserted: 'an answer was noted, whether it was known or not' },
  receives: {
    ...{ Put: true, Get: true, PutOk: true, GetOk: true },
    ...{ Prepare: true, Promise: true, Accept: true, Accepted: true, Decided: true },
  },
  timers: {},
  bugs: [
    {
      name: 'own-value',
      about: 'a leader proposes its own value whatever others have accepted',
      source: 'Lamport, "Paxos Made Simple", 2001, section 2.2',
      caughtBy: 'linearizable',
      node: { server: StubbornServer, client: RegisterClient },
    },
  ],
});
