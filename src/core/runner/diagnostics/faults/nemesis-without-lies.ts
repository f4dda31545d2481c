import type { NemesisEntry } from '../../../faults/fault.ts';
import { faultOf } from '../../../faults/traits.ts';
import { byzantine } from '../../../faults/verbs/byzantine.ts';
import { hadEffect } from '../../sweep/fired.ts';
import type { Finding, Rule } from '../rule.ts';
import type { Firings } from './firings.ts';
import { byChance, ENOUGH_SEEDS, firedNemesis, isForbidden, memberNames, RUN_MORE_SEEDS } from './nemesis.ts';

type Found = Finding<'weak-nemesis'> | (Finding<'idle-fault' | 'idle-by-chance'> & { readonly entry: NemesisEntry });

/** Reports that a named nemesis has no lies, or that they changed no message, unless the scenario schedules lies. */
export const nemesisWithoutLies: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word(finding, { scenario }) {
    const nemesis = `the nemesis '${scenario.nemesis!.mix}'`;
    if (finding.kind === 'weak-nemesis')
      return { message: `${nemesis} makes no node lie`, remedy: "Use 'nemesis: hostile' to inject Byzantine faults" };
    const message = `${nemesis} made no node lie in any seed`;
    if (finding.kind === 'idle-by-chance') return { message, remedy: RUN_MORE_SEEDS };
    const { verb, modifiers } = finding.entry;
    const lie = Object.keys(modifiers).find((name) => modifiers[name] === true);
    const remedy =
      'If the nodes send their messages early, start the lies ' +
      `earlier, as in 'faults: [{ at: 0s, ${verb}: ${memberNames(scenario)[0]}, ${lie}: true }]'`;
    return { message, remedy };
  },
};

function finish(firings: Firings): readonly Found[] {
  const { scenario, seeds, evidence } = firings;
  const { faults, protocol } = scenario;
  const nemesis = firedNemesis(firings);
  if (nemesis?.mix === undefined) return [];
  const toleratesLies = (protocol.nemesisFaults ?? protocol.survives).includes(byzantine.verb);
  if (!toleratesLies || Object.keys(protocol.lies ?? {}).length === 0 || faults.some(tellsLies)) return [];
  if (!nemesis.entries.some(tellsLies)) return [{ kind: 'weak-nemesis' }];
  const lying = nemesis.entries.filter((entry) => tellsLies(entry) && !isForbidden(scenario, entry));
  const [entry] = lying;
  if (entry === undefined || lying.some(({ path }) => hadEffect(evidence.fired, path))) return [];
  return seeds.run < ENOUGH_SEEDS ? byChance({ entry }, firings) : [{ kind: 'idle-fault', entry }];
}

function tellsLies(entry: Pick<NemesisEntry, 'verb'>): boolean {
  return faultOf(entry).lies !== undefined;
}
