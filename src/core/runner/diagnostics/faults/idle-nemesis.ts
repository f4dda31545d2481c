import type { NemesisEntry } from '../../../faults/fault.ts';
import { hadEffect } from '../../sweep/fired.ts';
import { entryInWords } from '../../sweep/wording.ts';
import type { Finding, Rule } from '../rule.ts';
import { anySeed, type Firings } from './firings.ts';
import { byChance, ENOUGH_SEEDS, firedNemesis, isForbidden, RUN_MORE_SEEDS, whyForbidden } from './nemesis.ts';

type Found = Finding<'empty-nemesis' | 'idle-fault' | 'weak-nemesis' | 'idle-by-chance'> &
  (
    | { readonly idle: 'empty' }
    | { readonly idle: 'whole'; readonly seeds: number }
    | { readonly idle: 'forbidden-entry'; readonly entry: NemesisEntry }
    | { readonly idle: 'entry'; readonly entry: NemesisEntry; readonly hasFired: boolean; readonly seeds: number }
  );

/** Reports a nemesis that did nothing, or the entries that did nothing in a nemesis that the user has listed. */
export const idleNemesis: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word(finding, { scenario }) {
    switch (finding.idle) {
      case 'empty':
        return {
          message: `the nemesis '${scenario.nemesis!.mix}' injects nothing, because ${scenario.protocol.name} tolerates none of its faults`,
          remedy: "Add faults such as crash or partition to 'survives', or remove the nemesis",
        };
      case 'whole':
        return {
          message: `the nemesis had no effect in ${anySeed(finding.seeds)}: none of its faults affected a message or a running node`,
          remedy: "Keep the nodes active for longer, or list other faults under 'nemesis'",
        };
      case 'forbidden-entry':
        return {
          message: `never fired: ${entryInWords(finding.entry)}, because ${whyForbidden(scenario)}`,
          remedy: "Remove 'keep', or add nodes",
        };
      case 'entry':
        return {
          message: `${entryInWords(finding.entry)} ${finding.hasFired ? 'had no effect' : 'never fired'} in ${anySeed(finding.seeds)}`,
          remedy:
            finding.kind === 'idle-by-chance'
              ? RUN_MORE_SEEDS
              : 'Check its target, make it more frequent, or remove it',
        };
    }
  },
};

function finish(firings: Firings): readonly Found[] {
  const { scenario, seeds, evidence } = firings;
  if (seeds.run === 0) return [];
  if (scenario.nemesis?.mix !== undefined && scenario.nemesis.entries.length === 0)
    return [{ kind: 'empty-nemesis', idle: 'empty' }];
  const nemesis = firedNemesis(firings);
  if (nemesis === null) return [];
  const isEffective = ({ path }: { readonly path: string }) => hadEffect(evidence.fired, path);
  const parts = [...nemesis.entries, ...(nemesis.network === null ? [] : [nemesis.network])];
  if (!parts.some(isEffective)) return [{ kind: 'idle-fault', idle: 'whole', seeds: seeds.run }];
  if (nemesis.mix !== undefined) return [];
  const testedVerbs = nemesis.entries.filter(isEffective).map(({ verb }) => verb);
  return nemesis.entries
    .filter((entry) => !isEffective(entry))
    .flatMap((entry) => idleEntry(entry, testedVerbs.includes(entry.verb), firings));
}

/** @param isVerbTested whether another entry with the same verb had an effect */
function idleEntry(entry: NemesisEntry, isVerbTested: boolean, firings: Firings): readonly Found[] {
  const { scenario, seeds, evidence } = firings;
  const hasFired = evidence.fired.has(entry.path);
  if (!hasFired && isForbidden(scenario, entry))
    return [{ kind: 'idle-fault', code: 'never-fired', idle: 'forbidden-entry', entry }];
  const data = { idle: 'entry', entry, hasFired, seeds: seeds.run } as const;
  const code = hasFired ? 'no-effect' : 'never-fired';
  if (seeds.run < ENOUGH_SEEDS) return isVerbTested ? [] : byChance({ code, ...data }, firings);
  return [isVerbTested ? { kind: 'weak-nemesis', code, ...data } : { kind: 'idle-fault', ...data }];
}
