import type { MeasuredEpisode } from '../../../src/metrics/measured-episode.js';
import type { MetricsContext, MetricsDefinition } from '../../../src/metrics/metric.js';
import type { Listener } from '../../../src/sim/listening/listener.js';
import type { NodeId } from '../../../src/sim/message.js';
import type { World } from '../../../src/sim/world.js';
import { fault, runOf } from '../availability/measured.js';

export const NAMES = 'abcde';
export const FOREVER = Number.POSITIVE_INFINITY;
export const node = (name: string) => NAMES.indexOf(name) as NodeId;
export const nodes = (names: string) => [...names].map(node);

/** Servers that follow a script, and report its events to the listeners of the metrics. */
export class Cluster {
  readonly listeners = new Map<string, object>();
  readonly context: MetricsContext;
  readonly servers: NodeId[];
  members: NodeId[];
  private nowUs = 0;
  private readonly roles = new Map<NodeId, { role: string; epoch: number }>();
  private readonly down = new Set<NodeId>();
  private readonly paused = new Set<NodeId>();
  private readonly stalledUntil = new Map<NodeId, number>();
  private readonly silentUntil = new Map<string, number>();

  constructor(protocol: object = {}, names = 'abc') {
    this.servers = nodes(names);
    this.members = this.servers;
    const world = this as unknown as World;
    this.context = {
      world,
      model: null,
      protocol: { leaderRole: 'leader', ...protocol } as MetricsContext['protocol'],
      shared: <T extends Listener>(name: string, create: (world: World) => T) => {
        if (!this.listeners.has(name)) this.listeners.set(name, create(world));
        return this.listeners.get(name) as T;
      },
    };
  }

  now = () => this.nowUs;
  roleOf = (id: NodeId) => this.roles.get(id)?.role ?? 'follower';
  epochOf = (id: NodeId) => this.roles.get(id)?.epoch ?? 0;
  isDown = (id: NodeId) => this.down.has(id);
  isUp = (id: NodeId) => !this.down.has(id) && !this.paused.has(id);
  heldFor = (id: NodeId) => (this.isUp(id) ? this.timeUntil(this.stalledUntil.get(id)) : FOREVER);
  silentFor = (from: NodeId, to: NodeId) => this.timeUntil(this.silentUntil.get(`${from}>${to}`));
  isBlocked = (from: NodeId, to: NodeId) => this.silentFor(from, to) === FOREVER;

  /** Plays steps such as `a leader 1, 100 a crashes, 150 b suspects a`. A leading number sets the clock. */
  play(script: string, endUs = 1000): void {
    for (const step of script.split(', ').filter(Boolean)) {
      const words = step.split(' ');
      if (/^\d/.test(step)) this.nowUs = Number(words.shift());
      const [subjects, verb, object = '', amount = FOREVER] = words;
      for (const subject of nodes(subjects!)) this.act(subject, verb!, object, Number(amount));
    }
    this.nowUs = endUs;
  }

  private act(id: NodeId, verb: string, object: string, amount: number): void {
    switch (verb) {
      case 'crashes':
        this.down.add(id);
        this.emit('onCrash', id);
        break;
      case 'restarts':
        this.down.delete(id);
        this.emit('onRestart', id);
        break;
      case 'pauses':
        this.paused.add(id);
        this.emit('onPause', id);
        break;
      case 'resumes':
        this.paused.delete(id);
        this.emit('onResume', id);
        break;
      case 'stalls':
        this.stalledUntil.set(id, this.nowUs + Number(object));
        this.emit('onFaultEffect', 'sync-stalled');
        break;
      case 'leaves':
        this.members = this.members.filter((member) => member !== id);
        this.emit('onConfiguration');
        break;
      case 'cannot-reach':
      case 'reaches': {
        const untilUs = verb === 'reaches' ? 0 : this.nowUs + amount;
        for (const to of nodes(object)) this.silentUntil.set(`${id}>${to}`, untilUs);
        this.emit('lookAgain');
        this.emit('look');
        break;
      }
      case 'suspects':
        this.emit('onSuspect', id, { suspect: node(object) });
        break;
      case 'trusts':
        this.emit('onTrust', id, { trusted: node(object) });
        break;
      case 'misses':
        for (const from of nodes(object)) this.emit('onDrop', from, id);
        break;
      case 'hears':
      case 'is-canvassed-by':
        this.emit('onDeliver', node(object), id, { type: verb === 'hears' ? 'Append' : 'Vote', term: amount });
        break;
      default:
        if (!/^(leader|follower|view|(pre-)?candidate)$/.test(verb)) throw new Error(`Unknown verb or role: ${verb}`);
        this.roles.set(id, { role: verb, epoch: Number(object) });
        this.emit('onRole', id, this.roles.get(id));
    }
  }

  private timeUntil(timeUs = 0): number {
    return Math.max(0, timeUs - this.nowUs);
  }

  private emit(method: string, ...values: unknown[]): void {
    for (const listener of this.listeners.values()) Reflect.get(listener, method)?.apply(listener, values);
  }
}

/** A fault that disables a, the leader of term 1. */
export function hit(startUs: number, endUs: number | null = null, fields: Partial<MeasuredEpisode> = {}) {
  const defaults = { disablesLeader: true, holder: node('a'), holderEpoch: 1, members: nodes('abc') };
  return fault(startUs, endUs, { ...defaults, ...fields });
}

export const took = (value: number | null, id: number | null = 0) => ({ value, fault: id });
export const censored = (observedUs: number, id = 0) => ({ value: null, fault: id, observedUs });

/** Measures a run that ends at 1000. */
export function measure(
  definition: MetricsDefinition,
  script: string,
  faults: readonly MeasuredEpisode[] = [],
  protocol: object = {},
  operations = '',
) {
  const cluster = new Cluster(protocol);
  const meter = definition.create(cluster.context);
  cluster.listeners.set('meter', meter);
  cluster.play(script);
  return { samples: meter.samples(runOf(operations, faults)), context: cluster.context };
}
