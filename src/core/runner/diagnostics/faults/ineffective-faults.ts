import { expectedEffects } from '../../../faults/effects.ts';
import type { FaultEntry } from '../../../faults/fault.ts';
import { deploy } from '../../../faults/verbs/deploy.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import { isControl } from '../../sweep/control-variants.ts';
import { firedInVain } from '../../sweep/fired.ts';
import { entryInWords } from '../../sweep/wording.ts';
import type { Finding, Rule } from '../rule.ts';
import { anySeed, type Firings, MOVE_OR_REMOVE, startedAfterDecision } from './firings.ts';

interface Found extends Finding<'idle-fault' | 'control-fault'> {
  readonly entry: FaultEntry;
  readonly seeds: number;
}

/** Reports each scripted fault that fired, but had no effect in any seed. */
export const ineffectiveFaults: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word: ({ kind, entry, seeds }) => ({
    message: `${entryInWords(entry)} had no effect in ${anySeed(seeds)}: ${whyIneffective(entry)}`,
    remedy: kind === 'idle-fault' ? MOVE_OR_REMOVE : NO_REMEDY,
  }),
};

function finish(firings: Firings): readonly Found[] {
  const { scenario, seeds, evidence, swept } = firings;
  const late = startedAfterDecision(firings);
  return scenario.faults
    .filter((entry) => firedInVain(evidence.fired, entry.path) && !late.includes(entry))
    .map((entry) =>
      isControl(scenario, entry, swept)
        ? { kind: 'control-fault', code: 'no-effect', entry, seeds: seeds.run }
        : { kind: 'idle-fault', entry, seeds: seeds.run },
    );
}

function whyIneffective(entry: FaultEntry): string {
  if (entry.verb === deploy.verb) return 'it was rolled back before the old process had ended';
  return expectedEffects(entry)?.missing ?? 'its targets were already down';
}
