import { areSiblings, isHealthyDrill } from '../../sweep/control-variants.ts';
import { inapplicableIn } from '../../sweep/drill-checks.ts';
import type { Finding, Rule } from '../rule.ts';

interface Found extends Finding<'idle-check'> {
  readonly name: string;
}

/** The healthy variant reports an expectation that applies to no drill, once all of them have run. */
export const unmeasuredDrills: Rule<Found> = {
  start: () => ({
    finish({ scenario, evidence, swept }) {
      const siblings = swept.filter((each) => areSiblings(scenario, each.scenario));
      if (!isHealthyDrill(scenario) || siblings.length < scenario.variants!.count) return [];
      return inapplicableIn(scenario, evidence)
        .filter((name) => siblings.every(({ inapplicable }) => inapplicable.includes(name)))
        .map((name) => ({ kind: 'idle-check', name }));
    },
  }),
  word: ({ name }) => ({
    message: `${name} had nothing to check in any drill`,
    remedy: "Remove it from 'expect', or add a drill that exercises it",
  }),
};
