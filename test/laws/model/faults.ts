import { reportedLinks } from './link-names.ts';
import type { Period } from './periods.ts';
import { amount } from './quantities.ts';
import type { Entry, ProbeScenario } from './scenario.ts';
import type { Row, TraceEvent } from './trace.ts';

/** One occurrence of a fault. */
export interface Fault extends Period {
  readonly verb: string;
  /** The entry as the scenario has it, so that no law relies on the loader. */
  readonly entry: Entry;
  readonly links: readonly string[];
  readonly event: TraceEvent;
}

export function faultsOf(scenario: ProbeScenario, rows: readonly Row[]): Fault[] {
  const edges = rows.filter(({ kind }) => kind === 'fault');
  const starts = edges.filter(({ event }) => event.phase === 'start');
  return starts.map(({ timeUs, place, event }) => {
    const end = edges.find((edge) => edge.place > place && edge.event.fault === event.fault);
    const [, section, position] = /^(\w+)\[(\d+)\]/.exec(event.entry)!;
    const entry = scenario[section as 'faults' | 'nemesis']![Number(position)]!;
    return {
      timeUs,
      place,
      endUs: end?.timeUs ?? Infinity,
      verb: event.verb,
      entry,
      links: reportedLinks(event),
      event,
    };
  });
}

/** The time by which a `message` fault delays its message. */
export function messageDelayOf({ entry: { message } }: Fault): number {
  return typeof message === 'object' ? amount(message.delay) : 0;
}
