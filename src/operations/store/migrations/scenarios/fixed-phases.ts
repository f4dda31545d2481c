import { DURATION } from '../../../../core/scenario/fields/quantity.ts';
import { parseRange } from '../../../../core/scenario/fields/range.ts';
import { fieldsOf, withDefault } from './fields.ts';
import type { ScenarioStep } from './step.ts';

const FOR_US = 10_000_000;

/** Up to 0.7.0, only a preset, a system or a fault with a late start lengthened the phases. Those still do. */
export const fixedPhases: ScenarioStep = {
  changedIn: '0.8.0',
  apply(scenario) {
    const fields = fieldsOf(scenario);
    if (fields.some(({ path }) => path === 'protocol.preset' || path === 'protocol.system')) return scenario;
    const starts = fields.filter(({ path }) => /^faults\.\d+\.at$/.test(path));
    const hasLateFault = starts.some(({ data }) => {
      const time = parseRange(String(data), DURATION);
      return time.ok && time.value.high > FOR_US;
    });
    return withDefault(hasLateFault ? scenario : withDefault(scenario, 'run.for', '10s'), 'run.settle', '3s');
  },
};
