import { type Fault, messageDelayOf } from './faults.ts';
import type { Period } from './periods.ts';
import { amount, product } from './quantities.ts';
import type { Moment, Row } from './trace.ts';

const DEFAULT_GRACE = '30s';

/** What the trace says about one server or client. */
export class Machine {
  readonly name: string;
  readonly faults: readonly Fault[];
  readonly pauses: readonly Fault[];
  readonly powerCuts: readonly Fault[];
  readonly kills: readonly Fault[];
  readonly stops: readonly Fault[];
  /** The faults under which a write or a sync fails. */
  readonly diskFailures: readonly Fault[];
  readonly restarts: readonly Row[];
  /** The periods without a process. */
  readonly outages: readonly Period[];
  /** The periods in which an event may have to wait, because the process is paused or busy. */
  readonly waits: readonly Period[];
  private readonly ownRows: readonly Row[];

  constructor(name: string, rows: readonly Row[], faults: readonly Fault[], serviceUs: number) {
    this.name = name;
    this.ownRows = rows.filter(({ kind, event }) => kind === 'end' || event.node === name);
    this.faults = faults.filter(({ event, links }) => links.length === 0 && event.nodes.includes(name));
    const deployed = this.having('deploy').flatMap((deployment) => restartsOf(deployment, rows));
    this.pauses = this.having('pause');
    this.powerCuts = [
      ...this.having('crash', 'restart', 'restore'),
      ...deployed.filter(({ entry }) => !entry.graceful),
    ];
    this.kills = this.having('kill');
    this.stops = [...this.having('stop'), ...deployed.filter(({ entry }) => entry.graceful)];
    this.diskFailures = this.having('full', 'fail-sync');
    this.restarts = this.rows('restart');
    this.outages = this.rows('crash').map((crash) => ({
      timeUs: crash.timeUs,
      place: crash.place,
      endUs: this.next(crash, 'restart')?.timeUs ?? Infinity,
    }));
    this.waits = [...this.pauses, ...this.busyPeriods(faults, serviceUs)];
  }

  /** The faults whose entries have one of these verbs or modifiers. */
  having(...fields: string[]): Fault[] {
    return this.faults.filter(({ entry }) => fields.some((field) => field in entry));
  }

  rows(...kinds: string[]): Row[] {
    return this.ownRows.filter(({ kind }) => kinds.includes(kind));
  }

  next(after: Moment, ...kinds: string[]): Row | undefined {
    return this.ownRows.find(({ place, kind }) => place > after.place && kinds.includes(kind));
  }

  previous(before: Moment, ...kinds: string[]): Row | undefined {
    return this.ownRows.findLast(({ place, kind }) => place < before.place && kinds.includes(kind));
  }

  hasProcessAt(moment: Moment): boolean {
    return this.previous(moment, 'crash', 'restart')?.kind !== 'crash';
  }

  /** Returns why a process ended, or null if nothing explains it. The trace records every ending as a `crash`. */
  causeOf(crash: Row): 'power' | 'kill' | 'disk' | 'grace' | 'exit' | null {
    const start = this.previous(crash, 'restart')?.place ?? -1;
    const isInLife = ({ place }: Moment) => start < place && place < crash.place;
    const isNow = (moment: Moment) => moment.timeUs === crash.timeUs && isInLife(moment);
    if (this.powerCuts.some(isNow)) return 'power';
    if (this.kills.some(isNow)) return 'kill';
    if (this.rows('disk-failure').some(isNow)) return 'disk';
    if (this.stops.some((stop) => graceEndOf(stop) === crash.timeUs)) return 'grace';
    return this.rows('probe:exit').some(isInLife) ? 'exit' : null;
  }

  closesConnectionsAt(crash: Row): boolean {
    const cause = this.causeOf(crash);
    return cause !== 'power' && cause !== 'disk';
  }

  /** The trace shows only when the work on a message ends or is interrupted, so each period is counted back from there. */
  private busyPeriods(faults: readonly Fault[], serviceUs: number): Period[] {
    if (serviceUs === 0) return [];
    const longestUs = serviceUs * product(this.having('by'), ({ entry }) => amount(entry.by));
    const handled = this.rows('deliver', 'drop').filter(({ event }) => event.message.type === 'Beat');
    const intercepted = faults.filter(({ event, entry }) => event.intercepted?.to === this.name && entry.when!.deliver);
    const ends = [...handled, ...this.rows('pause', 'crash', 'probe:exit', 'end')];
    const around = ({ timeUs, place }: Moment, afterUs = 0): Period => ({
      timeUs: timeUs - longestUs,
      place,
      endUs: timeUs + afterUs,
    });
    // While a fault delays one message, the work on those behind it leaves no event in the trace.
    return [...ends.map((end) => around(end)), ...intercepted.map((fault) => around(fault, messageDelayOf(fault)))];
  }
}

export function graceEndOf(stop: Fault): number {
  return stop.timeUs + amount(stop.entry.grace ?? DEFAULT_GRACE);
}

/** A deployment restarts its node when it starts, and again when it is rolled back. */
function restartsOf(deployment: Fault, rows: readonly Row[]): Fault[] {
  const edges = rows.filter(({ kind, event }) => kind === 'fault' && event.fault === deployment.event.fault);
  const downUs = amount(deployment.entry.down);
  return edges.map(({ timeUs, place }) => ({ ...deployment, timeUs, place, endUs: timeUs + downUs }));
}
