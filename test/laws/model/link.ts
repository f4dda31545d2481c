import { CONNECTED_PROBE } from '../probes/constants.ts';
import type { Fault } from './faults.ts';
import { linkName } from './link-names.ts';
import type { Machine } from './machine.ts';
import { actsAt, Speed } from './periods.ts';
import { amount, bounds, product, sum } from './quantities.ts';
import type { Entry, LinkSettings, ProbeScenario } from './scenario.ts';
import type { Moment, Row } from './trace.ts';

/** `reorder` delays a message by at most this many latencies. */
const REORDER_LATENCIES = 10;

/** The settings and the faults of one direction between two nodes. */
export class Link {
  readonly name: string;
  readonly sender: Machine;
  readonly receiver: Machine;
  readonly isFifo: boolean;
  readonly isConnection: boolean;
  readonly cuts: readonly Fault[];
  readonly degradations: readonly Fault[];
  /** Bytes per microsecond. */
  readonly speed: Speed;
  /** The events at which the sender's host may send a reset. The trace shows only the arrivals of resets. */
  readonly resetCauses: readonly Row[];
  private readonly settings: LinkSettings;

  constructor(scenario: ProbeScenario, sender: Machine, receiver: Machine, faults: readonly Fault[]) {
    const usesConnections = scenario.protocol.use === CONNECTED_PROBE;
    this.name = linkName({ from: sender.name, to: receiver.name });
    this.sender = sender;
    this.receiver = receiver;
    this.settings = settingsOf(scenario, sender.name, receiver.name);
    this.isFifo = this.settings.fifo ?? usesConnections;
    this.isConnection = usesConnections && this.isFifo;
    const own = faults.filter(({ links }) => links.includes(this.name));
    this.cuts = own.filter(({ verb }) => verb !== 'link');
    this.degradations = own.filter(({ verb }) => verb === 'link');
    this.resetCauses = resetCausesOf(sender, receiver);
    this.speed = new Speed(this.degradations, (active) => this.rateUnder(active.map(({ entry }) => entry)));
  }

  isLimitedAt(moment: Moment): boolean {
    return this.rateUnder(this.entriesAt(moment)) < Infinity;
  }

  isCutAt(moment: Moment): boolean {
    return this.cuts.some((cut) => actsAt(cut, moment));
  }

  /** The probability that a message meets one of these fates. The setting and the faults are independent. */
  chanceAt(moment: Moment, ...fates: ('loss' | 'corrupt' | 'duplicate')[]): number {
    const sources = [this.settings, ...this.entriesAt(moment)];
    return 1 - product(sources, (source) => product(fates, (fate) => 1 - amount(source[fate])));
  }

  /** The time from the end of a transmission to its arrival. */
  delayAt(moment: Moment): { readonly least: number; readonly most: number } {
    const latency = bounds(this.settings.latency);
    const entries = this.entriesAt(moment);
    const addedUs = sum(entries, ({ delay, jitter }) => bounds(delay).most + amount(jitter));
    const reorderedUs = sum(entries, ({ reorder }) => (reorder ? REORDER_LATENCIES * latency.most : 0));
    return {
      least: latency.least + sum(entries, ({ delay }) => amount(delay)),
      most: latency.most + addedUs + reorderedUs,
    };
  }

  private entriesAt(moment: Moment): Entry[] {
    return this.degradations.filter((fault) => actsAt(fault, moment)).map(({ entry }) => entry);
  }

  private rateUnder(entries: readonly Entry[]): number {
    const limits = [this.settings.bandwidth, ...entries.map(({ rate }) => rate)];
    return Math.min(...limits.map((limit) => (limit === undefined ? Infinity : amount(limit))));
  }
}

/** The first matching rule takes precedence over `between`, which takes precedence over the defaults. */
function settingsOf({ network, regions = {} }: ProbeScenario, from: string, to: string): LinkSettings {
  const involved = Object.values(regions).filter((nodes) => nodes.includes(from) || nodes.includes(to));
  const rule = network.links?.find((each) => each.from === from && each.to === to);
  return { ...network, ...(involved.length === 2 && { latency: network.between }), ...rule };
}

function resetCausesOf(sender: Machine, receiver: Machine): Row[] {
  const endings = [...sender.kills, ...sender.stops];
  if (endings.length === 0) return [];
  const closings = sender.rows('crash').filter((crash) => sender.closesConnectionsAt(crash));
  const refusals = sender
    .rows('drop')
    .filter((drop) => drop.event.from === receiver.name && !sender.hasProcessAt(drop));
  return [...closings, ...refusals]
    .filter((row) => endings.some(({ place }) => place < row.place))
    .filter((row) => !sender.powerCuts.some((cut) => actsAt(cut, row)));
}
