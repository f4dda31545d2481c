import { canonicalText, isArray } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { defineMetrics, type MeasuredProtocol, type MetricsContext } from '../metric.ts';

const forPrograms = {
  appliesTo: (protocol: MeasuredProtocol) => capabilitiesOf(protocol).runsExecutables,
  isDetail: true,
};

export const maelstromNames = { messages: 'msgs-per-op', stableLatency: 'stable-latency', okFraction: 'ok-fraction' };

/** The statistics that Maelstrom reports, under its names and with its definitions. */
export const maelstromMetrics = defineMetrics(
  {
    'msgs-per-op': {
      ...forPrograms,
      unit: 'count',
      about:
        "Maelstrom's msgs-per-op for servers: the number of messages among nodes and services until the last operation ends, divided by the number of operations invoked.",
    },
    'stable-latency': {
      ...forPrograms,
      unit: 'ms',
      about:
        "Maelstrom's stable latency of a broadcast message or set element: the time from its acknowledgment, or an earlier read of it, to the start of the last read that missed it.",
    },
    'ok-fraction': {
      ...forPrograms,
      unit: 'share',
      about: "Maelstrom's availability: the fraction of a run's invoked operations that succeeded.",
      moreIsBetter: true,
      operations: (f) => f !== PART_OF_POLL,
    },
  },
  (context) => new MaelstromMeter(context),
);

/** Maelstrom's client sends this request as part of a poll, so it is not an operation of its own. */
const PART_OF_POLL = 'commit_offsets';

/** The position of an event in the history, and its time. */
interface Point {
  readonly index: number;
  readonly atUs: Microseconds;
}

/** The state of one element in Jepsen's `set-full` checker. */
interface Element {
  knownUs: Microseconds | null;
  /**
   * The invocation of the latest read that returned the element. `lastAbsent` is the same for a read that did not
   * return it.
   */
  lastPresent: Point | null;
  lastAbsent: Point | null;
}

class MaelstromMeter implements Listener {
  private readonly world: World;
  private readonly clients: ReadonlySet<NodeId>;
  private readonly hasElements: boolean;
  private readonly open = new Map<number, Point & { readonly f: string; readonly element: Element | null }>();
  private readonly elements = new Map<string, Element>();
  private invoked = 0;
  private succeeded = 0;
  private messages = 0;
  /** Maelstrom stops the nodes after the last operation, so later messages do not count. */
  private messagesAtLastEnd = 0;

  constructor({ world, model }: MetricsContext) {
    this.world = world;
    this.clients = new Set(world.clients);
    this.hasElements = model?.name === 'broadcast' || model?.name === 'set';
  }

  onSend(from: NodeId, to: NodeId): void {
    if (!this.clients.has(from) && !this.clients.has(to)) this.messages += 1;
  }

  onInvoke(_client: NodeId, { process, f, value }: Observations['invoke']): void {
    if (f !== PART_OF_POLL) this.invoked += 1;
    const element = this.hasElements && f !== 'read' ? { knownUs: null, lastPresent: null, lastAbsent: null } : null;
    if (element !== null) this.elements.set(canonicalText(value as Json), element);
    this.open.set(process, { f, element, index: this.invoked, atUs: this.world.now() });
  }

  onOk(_client: NodeId, { process, value }: Observations['ok']): void {
    this.messagesAtLastEnd = this.messages;
    const invocation = this.open.get(process);
    if (invocation === undefined || invocation.f === PART_OF_POLL) return;
    this.succeeded += 1;
    if (invocation.element !== null) invocation.element.knownUs ??= this.world.now();
    else if (this.hasElements) this.read(invocation, value as Json);
  }

  onFail(): void {
    this.messagesAtLastEnd = this.messages;
  }

  onInfo(): void {
    this.messagesAtLastEnd = this.messages;
  }

  private read(invocation: Point, value: Json): void {
    const present = new Set(isArray(value) ? value.map(canonicalText) : []);
    for (const [text, element] of this.elements) {
      const last = present.has(text) ? 'lastPresent' : 'lastAbsent';
      if (last === 'lastPresent') element.knownUs ??= this.world.now();
      if ((element[last]?.index ?? 0) < invocation.index) element[last] = invocation;
    }
  }

  samples() {
    if (this.invoked === 0) return {};
    return {
      'msgs-per-op': [this.messagesAtLastEnd / this.invoked],
      'stable-latency': [...this.elements.values()].flatMap(stableLatency),
      'ok-fraction': [this.succeeded / this.invoked],
    };
  }
}

/** Returns the latency, rounded down to a millisecond as Jepsen does, or nothing if the last read missed the element. */
function stableLatency({ knownUs, lastPresent, lastAbsent }: Element): readonly Microseconds[] {
  if (lastPresent === null || (lastAbsent?.index ?? 0) > lastPresent.index) return [];
  return [Math.floor(Math.max(0, (lastAbsent?.atUs ?? 0) - knownUs!) / 1000) * 1000];
}
