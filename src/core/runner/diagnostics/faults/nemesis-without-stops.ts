import { stopsNodes } from '../../../faults/traits.ts';
import { capabilitiesOf } from '../../../plugin/capabilities-of.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import type { Finding, Rule } from '../rule.ts';
import type { Firings } from './firings.ts';
import {
  byChance,
  ENOUGH_SEEDS,
  firedNemesis,
  isForbidden,
  memberNames,
  RUN_MORE_SEEDS,
  whyForbidden,
} from './nemesis.ts';

interface Found extends Finding<'weak-nemesis' | 'idle-fault' | 'idle-by-chance'> {
  readonly verbs: readonly string[];
  readonly cause: 'forbidden' | 'chance' | 'spared-tests' | 'short-run';
}

/** Reports that a named nemesis stopped no node, unless the scenario schedules such a fault. */
export const nemesisWithoutStops: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word({ verbs, cause }, { scenario }) {
    const nemesis = `the nemesis '${scenario.nemesis!.mix}'`;
    const what = `${verbs.join(' or ')} ${memberNames(scenario).join(' or ')}`;
    const scheduled = `'faults: [{ at: ${middleOfRun(scenario)}, ${verbs[0]}: any, for: 200ms }]'`;
    if (cause === 'forbidden') {
      const message = `${nemesis} cannot ${what}, because ${whyForbidden(scenario)}. Add nodes, or add ${scheduled}`;
      return { message, remedy: NO_REMEDY };
    }
    const remedies = {
      chance: RUN_MORE_SEEDS,
      'spared-tests': `It spares a program that has accepted no request, which may be a test. List the tests in 'run.tests', or add ${scheduled}`,
      'short-run': `Increase 'run.for', or add ${scheduled}`,
    };
    return { message: `${nemesis} did not ${what} in any seed`, remedy: remedies[cause] };
  },
};

function finish(firings: Firings): readonly Found[] {
  const { scenario, seeds, evidence } = firings;
  const { faults, protocol, run } = scenario;
  const nemesis = firedNemesis(firings);
  if (nemesis?.mix === undefined || faults.some(stopsNodes)) return [];
  const stopping = nemesis.entries.filter(stopsNodes);
  if (stopping.length === 0 || stopping.some(({ path }) => evidence.fired.has(path))) return [];
  const verbs = [...new Set(stopping.map(({ verb }) => verb))];
  // A protocol that tolerates no failure at this size has promised nothing that the nemesis leaves untested.
  if (stopping.some((entry) => isForbidden(scenario, entry)))
    return [{ kind: 'weak-nemesis', verbs, cause: 'forbidden' }];
  const mayBeTests = capabilitiesOf(protocol).hasTests && run.tests === undefined && memberNames(scenario).length <= 2;
  if (seeds.run < ENOUGH_SEEDS && !mayBeTests)
    return byChance({ code: 'never-fired', verbs, cause: 'chance' }, firings);
  const kind = seeds.run < ENOUGH_SEEDS ? 'weak-nemesis' : 'idle-fault';
  return [{ kind, code: 'never-fired', verbs, cause: mayBeTests ? 'spared-tests' : 'short-run' }];
}

function middleOfRun({ run }: Scenario): string {
  return `${Math.round(run.forUs / 10_000)}..${Math.round(run.forUs / 2000)}ms`;
}
