import type { MeasuredRun, MetricsContext, MetricsDefinition } from '../../../core/metrics/metric.ts';
import type { Reply } from '../../../core/models/client.ts';
import { EXTRA_LOAD_SESSIONS } from '../../../core/models/extra-load.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../core/sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import type { LoadBalancerOptions } from './options.ts';

/** The sampling interval for queue lengths. */
const SAMPLE_INTERVAL: Microseconds = 100_000;

/** The load of one server. */
class ServerLoad {
  readonly workers: number;
  open = 0;
  /** The total time for which the server's workers were busy before `sinceUs`. */
  busyUs = 0;
  sinceUs: Microseconds;
  readonly waiting: number[] = [];

  constructor(workers: number, nowUs: Microseconds) {
    this.workers = workers;
    this.sinceUs = nowUs;
  }

  /** Updates the load totals to include the time that has elapsed since the last change. */
  pass(nowUs: Microseconds): void {
    const waiting = Math.max(0, this.open - this.workers);
    while ((this.waiting.length + 1) * SAMPLE_INTERVAL <= nowUs) this.waiting.push(waiting);
    this.busyUs += (nowUs - this.sinceUs) * (this.open - waiting);
    this.sinceUs = nowUs;
  }
}

class Load implements Listener {
  private readonly world: World;
  private readonly servers = new Map<NodeId, ServerLoad>();
  /** The operations that clients are waiting for. */
  private readonly open = new Set<string>();
  private answered = 0;
  private refused = 0;
  private wasted = 0;

  constructor({ world }: MetricsContext) {
    this.world = world;
  }

  /** Returns a server's load, updated to the current time. */
  private at(server: NodeId): ServerLoad {
    const now = this.world.now();
    const load = this.servers.getOrInsertComputed(
      server,
      () => new ServerLoad((this.world.statusOf(server) as LoadBalancerOptions | null)?.workers ?? 1, 0),
    );
    load.pass(now);
    return load;
  }

  onDeliver(_from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Work') this.at(to).open += 1;
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Done') this.at(from).open -= 1;
    if (type === 'Reply' && this.world.plays(from, 'balancer')) this.count(message as Reply);
  }

  private count({ session, sequence, result }: Reply): void {
    if (session >= EXTRA_LOAD_SESSIONS) return;
    this.answered += 1;
    if (result.outcome !== 'ok') this.refused += 1;
    else if (!this.open.has(`${session} ${sequence}`)) this.wasted += 1;
  }

  onCrash(node: NodeId): void {
    if (this.servers.has(node)) this.at(node).open = 0;
  }

  onInvoke(_client: NodeId, { process, sequence }: Observations['invoke']): void {
    this.open.add(`${process} ${sequence}`);
  }

  onOk(_client: NodeId, { process, sequence }: Observations['ok']): void {
    this.open.delete(`${process} ${sequence}`);
  }

  onInfo(_client: NodeId, { process, sequence }: Observations['info']): void {
    this.open.delete(`${process} ${sequence}`);
  }

  samples({ endUs }: MeasuredRun) {
    const servers = this.world.servers.filter((node) => this.world.plays(node, 'server')).map((node) => this.at(node));
    const served = this.answered - this.refused;
    return {
      'queue-length': servers.flatMap(({ waiting }) => waiting),
      utilisation: servers.map(({ busyUs, workers }) => busyUs / (workers * endUs)),
      'error-rate': this.answered === 0 ? [] : [this.refused / this.answered],
      'wasted-work': served === 0 ? [] : [this.wasted / served],
    };
  }
}

export const load: MetricsDefinition = {
  metrics: {
    'queue-length': {
      unit: 'count',
      about: 'The number of requests that are waiting for a worker, sampled on each server every 100 ms.',
      words: ['queue', 'queues', 'backlog'],
    },
    utilisation: {
      unit: 'share',
      about: "The fraction of time for which a server's workers were busy.",
      words: ['utilization', 'load', 'busy'],
    },
    'error-rate': {
      unit: 'share',
      about: 'The fraction of balancer responses in a run that were errors.',
      words: ['error', 'errors', 'refused'],
    },
    'wasted-work': {
      unit: 'share',
      about: 'The fraction of the requests served in a run whose client had already stopped waiting for the response.',
      words: ['wasted', 'waste'],
    },
  },
  create: (context) => new Load(context),
};

/** A period in which a balancer considers a server unhealthy. */
interface Ejection {
  readonly balancer: NodeId;
  readonly server: NodeId;
  readonly fromUs: Microseconds;
  untilUs: Microseconds | null;
}

class Ejections implements Listener {
  private readonly world: World;
  private readonly all: Ejection[] = [];
  private readonly going = new Map<string, Ejection>();

  constructor({ world }: MetricsContext) {
    this.world = world;
  }

  onSuspect(balancer: NodeId, { suspect: server }: Observations['suspect']): void {
    if (!this.world.plays(balancer, 'balancer')) return;
    const ejection: Ejection = { balancer, server, fromUs: this.world.now(), untilUs: null };
    this.all.push(ejection);
    this.going.set(`${balancer} ${server}`, ejection);
  }

  onTrust(balancer: NodeId, { trusted: server }: Observations['trust']): void {
    const ejection = this.going.get(`${balancer} ${server}`);
    if (ejection !== undefined) ejection.untilUs = this.world.now();
  }

  samples({ episodes }: MeasuredRun) {
    const caused = this.all.flatMap((ejection) => {
      const cause = episodes.findLast(
        ({ nodes, startUs, endUs }) =>
          nodes.includes(ejection.server) &&
          startUs <= ejection.fromUs &&
          (endUs ?? ejection.fromUs) >= ejection.fromUs,
      );
      return cause === undefined ? [] : [{ ejection, cause }];
    });
    // A server may be ejected several times during one fault. The first ejection gives the detection time, and the end
    // of the last ejection gives the readmission time.
    const first = caused.filter(
      (one) =>
        one ===
        caused.find(
          ({ ejection: { balancer, server }, cause }) =>
            cause === one.cause && balancer === one.ejection.balancer && server === one.ejection.server,
        ),
    );
    return {
      'ejection-time': first.map(({ ejection, cause }) => ({
        value: ejection.fromUs - cause.startUs,
        fault: cause.id,
      })),
      'readmission-time': caused.flatMap(({ ejection: { untilUs }, cause: { id, endUs } }) => {
        if (endUs === null || (untilUs !== null && untilUs < endUs)) return [];
        return [{ value: untilUs === null ? null : untilUs - endUs, fault: id }];
      }),
    };
  }
}

export const ejections: MetricsDefinition = {
  metrics: {
    'ejection-time': {
      unit: 'ms',
      about: 'The time from the start of a fault until a balancer first ejects the affected server.',
      revision: 2,
      words: ['ejection', 'eject'],
    },
    'readmission-time': {
      unit: 'ms',
      about:
        'The time from the end of a fault until a balancer readmits the server. The time is measured only if the server is still ejected when the fault ends.',
      revision: 2,
      words: ['readmission', 'readmit'],
    },
  },
  create: (context) => new Ejections(context),
};
