// A stateless service behind a load balancer with health checks. Each server has a fixed number of workers and a queue.

import type { Fields, Handlers, NodeId, Reply, Request, Result, Timeouts, ValuesOf } from '../../../src/api/index.ts';
import { defineProtocol, Node } from '../../../src/api/index.ts';

interface Job {
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
}
export interface Work extends Job {
  readonly type: 'Work';
}
export interface Done extends Job {
  readonly type: 'Done';
  readonly served: boolean;
}
export interface Probe {
  readonly type: 'Probe';
}
export interface ProbeAck {
  readonly type: 'ProbeAck';
}

const options = {
  policy: {
    kind: 'choice',
    about: 'Who gets the next request.',
    default: 'round-robin',
    of: ['round-robin', 'weighted', 'least-loaded'],
  },
  probe: { kind: 'duration', about: 'How often servers are probed.', default: '50ms' },
  misses: {
    kind: 'count',
    about: 'Probes without an answer after which a server gets nothing.',
    default: 3,
    atLeast: 1,
  },
  workers: { kind: 'count', about: 'Requests that a server works on at a time.', default: 4, atLeast: 1 },
  queue: { kind: 'count', about: 'Requests that may wait at a server; further ones are refused.', default: 50 },
  service: { kind: 'durations', about: 'How long a request takes.', default: '5..15ms' },
} as const satisfies Fields;
type Options = ValuesOf<typeof options>;

interface Backend {
  missed: number;
  open: number;
  weight: number;
  credit: number;
}

export class Balancer
  extends Node<Work | Probe | Reply, Options>
  implements Handlers<Request | Done | ProbeAck>, Timeouts<'Probe'>
{
  protected readonly backends = new Map<NodeId, Backend>();
  protected turn = 0;

  override onStart(): void {
    // The first server has three times the weight.
    for (const [i, node] of this.nodesOf('server').entries()) {
      this.backends.set(node, { missed: 0, open: 0, weight: i === 0 ? 3 : 1, credit: 0 });
    }
    this.onProbeTimeout();
  }
  onProbeTimeout(): void {
    for (const [node, backend] of this.backends) {
      backend.missed += 1;
      if (backend.missed === this.options.misses + 1) {
        backend.open = 0;
        this.observe({ kind: 'suspect', suspect: node });
      }
      this.send(node, { type: 'Probe' });
    }
    this.setTimer('Probe', this.options.probe);
  }
  onProbeAck(from: NodeId): void {
    const backend = this.backends.get(from)!;
    if (backend.missed > this.options.misses) this.observe({ kind: 'trust', trusted: from });
    backend.missed = 0;
  }
  onRequest(client: NodeId, { session, sequence }: Request): void {
    const chosen = this.choose();
    if (chosen === null) {
      this.answer(client, { session, sequence }, { outcome: 'redirect', hint: null });
    } else {
      this.backends.get(chosen)!.open += 1;
      this.send(chosen, { type: 'Work', client, session, sequence });
    }
  }
  protected choose(): NodeId | null {
    const healthy = [...this.backends].filter(([, { missed }]) => missed <= this.options.misses);
    if (healthy.length === 0) return null;
    this.turn += 1;
    if (this.options.policy === 'round-robin') return healthy[this.turn % healthy.length]![0];
    if (this.options.policy === 'least-loaded') return healthy.reduce((a, b) => (b[1].open < a[1].open ? b : a))[0];
    const total = healthy.reduce((sum, [, { weight }]) => sum + weight, 0);
    for (const [, backend] of healthy) backend.credit += backend.weight;
    const best = healthy.reduce((a, b) => (b[1].credit > a[1].credit ? b : a));
    best[1].credit -= total;
    return best[0];
  }
  onDone(from: NodeId, { client, session, sequence, served }: Done): void {
    const backend = this.backends.get(from)!;
    backend.open = Math.max(0, backend.open - 1);
    this.answer(
      client,
      { session, sequence },
      served ? { outcome: 'ok', value: null } : { outcome: 'redirect', hint: null },
    );
  }
  protected answer(client: NodeId, { session, sequence }: Pick<Job, 'session' | 'sequence'>, result: Result): void {
    this.send(client, { type: 'Reply', session, sequence, result });
  }
}

export class Server extends Node<Done | ProbeAck, Options> implements Handlers<Work | Probe>, Timeouts<'Served', Work> {
  onWork(balancer: NodeId, job: Work): void {
    if (this.work('Served', this.draw(this.options.service), job)) return;
    this.mark('refused');
    this.send(balancer, { ...job, type: 'Done', served: false });
  }
  onServedTimeout(job: Work): void {
    this.send(this.nodesOf('balancer')[0]!, { ...job, type: 'Done', served: true });
  }
  onProbe(from: NodeId): void {
    this.send(from, { type: 'ProbeAck' });
  }
  override status() {
    return { open: this.openWork() };
  }
}

export default defineProtocol<Request | Done | ProbeAck | Work | Probe, 'Probe' | 'Served'>({
  name: 'load-balancer',
  about: 'Stateless servers of limited capacity behind a balancer with health checks.',
  node: { balancer: Balancer, server: Server },
  roles: { balancer: 1, server: 3 },
  singleRoles: ['balancer'],
  countedRole: 'server',
  nodes: 3,
  receives: { Request: true, Done: true, ProbeAck: true, Work: true, Probe: true },
  timers: { Probe: true, Served: true },
  capacity: ({ workers, queue }) => ({ workers, queue }),
  options,
  marks: { refused: 'A server was full.' },
  workloads: ['register'],
  promises: () => [],
  liveness: ['progress'],
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'clock', 'flood', 'message'],
  retractsSuspicions: true,
});
