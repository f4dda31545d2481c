import type { FaultEntry, NemesisEntry } from '../../../faults/fault.ts';
import { flood } from '../../../faults/verbs/flood.ts';
import { targetOf } from '../../checks/examined.ts';
import { extraLoadOf } from '../../extra-load.ts';
import { entryInWords } from '../../sweep/wording.ts';
import type { Finding, Rule } from '../rule.ts';
import { anySeed, type Firings, MOVE_OR_REMOVE } from './firings.ts';

const REMEDIES = {
  'no-client': "A flood is sent by the first client, so set 'clients: 1'",
  'no-reads': "A flood consists of reads, and this workload has none. Remove the flood and raise 'clients.rate'",
  'no-target': 'To test the fault, start it while there is one',
  'earlier-failure': 'A failure ended every run before the fault could start, so fix that failure first',
  unknown: MOVE_OR_REMOVE,
} as const;

interface Found extends Finding<'idle-fault'> {
  readonly entry: FaultEntry | NemesisEntry;
  readonly seeds: number;
  readonly cause: keyof typeof REMEDIES;
  /** What the runs said about the target for which the fault was waiting. */
  readonly wait: string | null;
}

/** Reports each fault entry that fired in no seed. */
export const silentFaults: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word: ({ entry, seeds, cause, wait }) => ({
    message: `never fired: ${entryInWords(entry)}, in ${anySeed(seeds)}${wait ? `: ${wait}` : ''}`,
    remedy: REMEDIES[cause],
  }),
};

function finish(firings: Firings): readonly Found[] {
  const { scenario, neverFired, seeds, evidence } = firings;
  if (seeds.run === 0) return [];
  const entries = [...scenario.faults, ...(scenario.nemesis?.entries ?? [])];
  return neverFired.map((path) => {
    const entry = entries.find((each) => each.path === path)!;
    const wait = entry.verb === flood.verb ? null : (evidence.examined?.whyIdle(targetOf(path), 'fault') ?? null);
    const cause = wait ? 'no-target' : causeOf(entry, firings);
    return { kind: 'idle-fault', code: 'never-fired', entry, seeds: seeds.run, cause, wait };
  });
}

function causeOf(entry: Found['entry'], firings: Firings): Found['cause'] {
  const { clients } = firings.scenario;
  if (entry.verb === flood.verb && clients.count === 0) return 'no-client';
  if (entry.verb === flood.verb && extraLoadOf(clients.workload) === null) return 'no-reads';
  return failedBefore(entry, firings) ? 'earlier-failure' : 'unknown';
}

/** Whether a failure ended every run while the fault could still have started. Most violations do not end a run. */
function failedBefore(entry: Found['entry'], { scenario, seeds, evidence: { longestUs } }: Firings): boolean {
  if (seeds.failed < seeds.run || longestUs === undefined || longestUs >= scenario.run.forUs) return false;
  if ('between' in entry) return longestUs <= entry.between.lastUs;
  return entry.timing.kind !== 'at' || longestUs <= entry.timing.at.max;
}
