import { areSiblings, isHealthyDrill } from '../../sweep/control-variants.ts';
import { inapplicableIn } from '../../sweep/drill-checks.ts';
import type { Finding, Rule } from '../rule.ts';

interface Found extends Finding<'idle-check'> {
  readonly name: string;
  readonly why: string | null;
}

/** The healthy variant reports an expectation that applies to no drill, once all of them have run. */
export const unmeasuredDrills: Rule<Found> = {
  start: () => ({
    finish({ scenario, evidence, swept }) {
      const siblings = swept.filter((each) => areSiblings(scenario, each.scenario));
      if (!isHealthyDrill(scenario) || siblings.length < scenario.variants!.count) return [];
      return inapplicableIn(scenario, evidence)
        .filter((name) => siblings.every(({ inapplicable }) => inapplicable.includes(name)))
        .map((name) => ({ kind: 'idle-check', name, why: evidence.examined.whyIdle(name) }));
    },
  }),
  word: ({ name, why }) => ({
    message: `${name} had nothing to check in any drill${why === null ? '' : `: ${why}`}`,
    remedy: "Add a drill that exercises it, or list only the other checks under 'expect'",
  }),
};
