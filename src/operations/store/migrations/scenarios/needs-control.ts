import { edited, fieldsOf, withDefault } from './fields.ts';
import type { ScenarioStep } from './step.ts';

const PATH = 'expect.needsControl';

/** `needsControl`, which hunts wrote, stood for the default timing in `calmLatency` and `calmSync`. */
export const needsControl: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario) {
    const isSet = fieldsOf(scenario).some(({ path, data }) => path === PATH && data === true);
    const calm = isSet
      ? withDefault(withDefault(scenario, 'expect.calmLatency', '1..5ms'), 'expect.calmSync', '100us..1ms')
      : scenario;
    return edited(calm, ({ path }) => (path === PATH ? { isRemoved: true } : undefined));
  },
};
