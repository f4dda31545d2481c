// Practical Byzantine fault tolerance (Castro & Liskov, OSDI 1999) for n = 3f + 1 replicas: normal case, view changes
// and catch-up. There are no checkpoints, and view-change messages are not verified.

import type {
  Fields,
  Handlers,
  Liar,
  NodeId,
  PropertyContext,
  Reply,
  Request,
  Timeouts,
  ValuesOf,
} from '../../../src/api/index.ts';
import { defineProtocol, Node, ReplicatedMachine } from '../../../src/api/index.ts';

interface Placed {
  readonly view: number;
  readonly n: number;
}
type Digest = string;
const digestOf = (request: Request | null): Digest =>
  request === null ? 'none' : `${request.session}/${request.sequence}`;

export interface Forward {
  readonly type: 'Forward';
  readonly request: Request;
}
export interface PrePrepare extends Placed {
  readonly type: 'PrePrepare';
  readonly request: Request | null;
}
export interface Prepare extends Placed {
  readonly type: 'Prepare';
  readonly digest: Digest;
}
export interface Commit extends Placed {
  readonly type: 'Commit';
  readonly digest: Digest;
}
interface Prepared extends Placed {
  readonly request: Request | null;
}
export interface ViewChange {
  readonly type: 'ViewChange';
  readonly view: number;
  readonly prepared: readonly Prepared[];
}
export interface NewView {
  readonly type: 'NewView';
  readonly view: number;
  readonly proposals: readonly PrePrepare[];
}
export interface Fetch {
  readonly type: 'Fetch';
  readonly after: number;
}
export interface Executed {
  readonly type: 'Executed';
  readonly n: number;
  readonly request: Request | null;
}
type Between = Forward | PrePrepare | Prepare | Commit | ViewChange | NewView | Fetch | Executed;

const options = {
  patience: {
    kind: 'duration',
    about: 'How long a request may wait before a replica asks for another primary.',
    default: '150ms',
    delaysRecovery: true,
  },
  fetch: { kind: 'duration', about: 'How often a replica asks for what it lacks.', default: '50ms' },
} as const satisfies Fields;

export class Replica
  extends Node<Between | Reply, ValuesOf<typeof options>>
  implements Handlers<Between | Request>, Timeouts<'Patience' | 'Fetch'>
{
  protected readonly view = this.disk.cell('view', 0);
  protected readonly accepted = this.disk.map<PrePrepare, number>('accepted'); // the latest proposal by n
  protected readonly preparedAt = this.disk.map<Prepared, number>('prepared'); // the latest certificate by n
  protected readonly executed = this.disk.log<{ readonly request: Request | null }>('executed');

  protected readonly machine = new ReplicatedMachine(this.host);
  protected changing = false;
  protected next = 0;
  /** The senders of each vote, keyed by strings such as `prepare 3 17 5/2`. */
  protected readonly said = new Map<string, Set<NodeId>>();
  protected readonly changes = new Map<number, Map<NodeId, ViewChange>>();
  protected readonly committed = new Map<number, Request | null>();
  protected readonly done = new Set<Digest>();
  protected readonly open = new Map<Digest, { readonly request: Request; readonly client: NodeId | null }>();

  override onStart(): void {
    for (let n = 1; n <= this.executed.length; n += 1) this.apply(n, this.executed.at(n)!.request);
    this.setTimer('Fetch', this.options.fetch);
    this.announce();
  }

  protected announce(): void {
    const view = this.view.value;
    if (this.primary === this.id && !this.changing) this.becomes('primary', { epoch: view });
    else this.becomes('backup', { epoch: view });
  }

  protected get f(): number {
    return Math.floor((this.nodes.length - 1) / 3);
  }
  protected quorum(): number {
    return 2 * this.f + 1;
  }
  protected get primary(): NodeId {
    return this.nodes[this.view.value % this.nodes.length]!;
  }

  onRequest(client: NodeId, request: Request): void {
    if (this.machine.answersAgain(client, request)) return;
    this.open.set(digestOf(request), { request, client });
    if (this.open.size === 1) this.setTimer('Patience', this.options.patience);
    this.order(request);
  }
  onForward(_from: NodeId, { request }: Forward): void {
    if (this.done.has(digestOf(request))) return;
    if (!this.open.has(digestOf(request))) this.open.set(digestOf(request), { request, client: null });
    if (this.primary === this.id) this.order(request);
  }

  protected order(request: Request): void {
    if (this.changing) return;
    if (this.primary !== this.id) {
      this.send(this.primary, { type: 'Forward', request });
      return;
    }
    const digest = digestOf(request);
    for (const n of this.accepted.keys()) {
      const known = this.accepted.get(n)!;
      if (n > this.executed.length && known.view === this.view.value && digestOf(known.request) === digest) return;
    }
    this.next = Math.max(this.next, this.executed.length, ...this.accepted.keys()) + 1;
    this.propose({ type: 'PrePrepare', view: this.view.value, n: this.next, request });
  }

  protected propose(proposal: PrePrepare): void {
    this.broadcast(proposal);
    this.onPrePrepare(this.id, proposal);
  }

  onPrePrepare(from: NodeId, proposal: PrePrepare): void {
    const { view, n, request } = proposal;
    if (this.changing || view !== this.view.value || from !== this.primary || n <= this.executed.length) return;
    const known = this.accepted.get(n);
    if (known?.view === view && digestOf(known.request) !== digestOf(request)) {
      this.mark('equivocation-seen');
      return;
    }
    this.accepted.set(n, proposal);
    this.say('Prepare', view, n, digestOf(request));
  }

  protected say(type: 'Prepare' | 'Commit', view: number, n: number, digest: Digest): void {
    const message = { type, view, n, digest } as Prepare | Commit;
    this.broadcast(message);
    this.hear(this.id, message);
  }
  onPrepare(from: NodeId, message: Prepare): void {
    this.hear(from, message);
  }
  onCommit(from: NodeId, message: Commit): void {
    this.hear(from, message);
  }

  protected hear(from: NodeId, { type, view, n, digest }: Prepare | Commit): void {
    const about = `${type} ${view} ${n} ${digest}`;
    const who = this.said.get(about) ?? new Set();
    this.said.set(about, who.add(from));
    if (who.size < this.quorum() || n <= this.executed.length) return;
    const proposal = this.accepted.get(n);
    if (proposal?.view !== view || digestOf(proposal.request) !== digest) return;
    if (type === 'Commit') {
      this.committed.set(n, proposal.request);
      this.execute();
    } else if (!this.changing && view === this.view.value && this.preparedAt.get(n)?.view !== view) {
      this.preparedAt.set(n, { view, n, request: proposal.request });
      this.say('Commit', view, n, digest);
    }
  }

  protected execute(): void {
    for (let n = this.executed.length + 1; this.committed.has(n); n += 1) {
      const request = this.committed.get(n)!;
      this.committed.delete(n);
      this.executed.append({ request });
      this.observe({ kind: 'commit', index: n, epoch: this.view.value });
      this.apply(n, request);
    }
  }

  protected apply(index: number, request: Request | null): void {
    const waiting = this.open.get(digestOf(request));
    if (waiting?.client != null) this.machine.answerWhenApplied(index, waiting.client);
    this.machine.apply(index, request);
    this.done.add(digestOf(request));
    if (!this.open.delete(digestOf(request))) return;
    if (this.open.size === 0) this.cancelTimer('Patience');
    else this.setTimer('Patience', this.options.patience);
  }

  // View change.

  onPatienceTimeout(): void {
    this.observe({ kind: 'suspect', suspect: this.primary });
    this.changeTo(this.view.value + 1);
  }

  protected changeTo(view: number): void {
    this.view.value = view;
    this.changing = true;
    this.announce();
    const prepared = [...this.preparedAt.keys()]
      .filter((n) => n > this.executed.length - 50)
      .map((n) => this.preparedAt.get(n)!);
    const message: ViewChange = { type: 'ViewChange', view, prepared };
    this.broadcast(message);
    this.setTimer('Patience', 2 * this.options.patience);
    this.onViewChange(this.id, message);
  }

  onViewChange(from: NodeId, message: ViewChange): void {
    const { view } = message;
    if (view < this.view.value) return;
    const all = this.changes.get(view) ?? new Map<NodeId, ViewChange>();
    this.changes.set(view, all.set(from, message));
    if (view > this.view.value && all.size > this.f) {
      this.changeTo(view);
      return;
    }
    if (view !== this.view.value || !this.changing || this.primary !== this.id || all.size < this.quorum()) return;
    const latest = new Map<number, Prepared>();
    for (const { prepared } of all.values()) {
      for (const each of prepared) if ((latest.get(each.n)?.view ?? -1) < each.view) latest.set(each.n, each);
    }
    const last = Math.max(this.executed.length, ...latest.keys());
    const proposals: PrePrepare[] = [];
    for (let n = Math.min(last + 1, ...latest.keys()); n <= last; n += 1) {
      proposals.push({ type: 'PrePrepare', view, n, request: latest.get(n)?.request ?? null });
    }
    this.next = last;
    const newView: NewView = { type: 'NewView', view, proposals };
    this.broadcast(newView);
    this.onNewView(this.id, newView);
  }

  onNewView(from: NodeId, { view, proposals }: NewView): void {
    if (
      view < this.view.value ||
      from !== this.nodes[view % this.nodes.length] ||
      (view === this.view.value && !this.changing)
    )
      return;
    this.view.value = view;
    this.changing = false;
    this.announce();
    for (const proposal of proposals) this.onPrePrepare(from, proposal);
    if (this.open.size > 0) this.setTimer('Patience', this.options.patience);
    else this.cancelTimer('Patience');
    for (const { request } of this.open.values()) this.order(request);
  }

  // Catch-up: at least one of f + 1 matching reports is honest.

  onFetchTimeout(): void {
    this.broadcast({ type: 'Fetch', after: this.executed.length });
    this.setTimer('Fetch', this.options.fetch);
  }
  onFetch(from: NodeId, { after }: Fetch): void {
    for (let n = after + 1; n <= Math.min(this.executed.length, after + 50); n += 1) {
      this.send(from, { type: 'Executed', n, request: this.executed.at(n)!.request });
    }
  }
  onExecuted(from: NodeId, { n, request }: Executed): void {
    if (n <= this.executed.length) return;
    const about = `Executed ${n} ${digestOf(request)}`;
    const who = this.said.get(about) ?? new Set();
    this.said.set(about, who.add(from));
    if (who.size <= this.f) return;
    this.committed.set(n, request);
    this.execute();
  }

  override status(): Readonly<Record<string, unknown>> {
    return { view: this.view.value, changing: this.changing, executed: this.executed.length, open: this.open.size };
  }
}

/** Sends the last replica a no-op instead of the request. */
function equivocate(message: Between | Reply, to: NodeId, { peers }: Liar): Between | Reply {
  if (to !== peers.at(-1)) return message;
  if (message.type === 'PrePrepare') return { ...message, request: null };
  return message.type === 'Prepare' || message.type === 'Commit' ? { ...message, digest: digestOf(null) } : message;
}

/** Sends invented results to clients. */
function lie(message: Between | Reply): Between | Reply {
  return message.type === 'Reply' ? { ...message, result: { outcome: 'ok', value: [666] } } : message;
}

/** A planted bug: quorums of f + 1 contain an honest replica, but two of them need not share one. */
class Gullible extends Replica {
  protected override quorum(): number {
    return this.f + 1;
  }
}

class Agreement {
  protected readonly context: PropertyContext;
  protected readonly executed = new Map<number, { readonly node: NodeId; readonly digest: Digest }>();
  constructor(context: PropertyContext) {
    this.context = context;
  }
  onApply(node: NodeId, { index, session, sequence }: { index: number; session: number; sequence: number }): void {
    const { world } = this.context;
    const digest = `${session}/${sequence}`;
    const first = this.executed.get(index) ?? { node, digest };
    this.executed.set(index, first);
    if (first.digest === digest) return;
    this.context.violate(
      [first.node, node],
      `${world.nameOf(node)} executes ${digest} at ${index}, and ${world.nameOf(first.node)} ${first.digest}.`,
    );
  }
}

export default defineProtocol<Between | Request, 'Patience' | 'Fetch'>({
  name: 'pbft',
  about: 'State machine replication among replicas of which a third may lie.',
  source: 'Castro & Liskov 1999',
  node: Replica,
  nodes: 4,
  heldRoles: ['backup', 'primary'],
  leaderRole: 'primary',
  receives: {
    Forward: true,
    PrePrepare: true,
    Prepare: true,
    Commit: true,
    ViewChange: true,
    NewView: true,
    Fetch: true,
    Executed: true,
    Request: true,
  },
  timers: { Patience: true, Fetch: true },
  options,
  marks: {
    'duplicate-suppressed': 'A request came again, and was not executed again.',
    'equivocation-seen': 'A replica received conflicting proposals from its primary.',
  },
  disk: ['view', 'accepted', 'prepared', 'executed'],
  replicatedLog: 'executed',
  workloads: ['register', 'kv', 'counter', 'log'],
  liveness: ['progress'],
  survives: ['crash', 'restart', 'pause', 'isolate', 'partition', 'block', 'link', 'byzantine'],
  properties: [
    {
      name: 'pbft-agreement',
      about: 'No two honest replicas execute different requests at a place.',
      source: 'Castro & Liskov 1999, section 4.5',
      create: (context) => new Agreement(context),
    },
  ],
  lies: { equivocate, lie },
  tolerates: (n) => Math.floor((n - 1) / 3),
  bugs: [
    {
      name: 'small-quorum',
      about: 'The quorum size for prepares and commits is f + 1.',
      source: 'pbft.ts',
      caughtBy: 'pbft-agreement',
      node: Gullible,
    },
  ],
});
