import { edited } from './fields.ts';
import type { ScenarioStep } from './step.ts';

const RUNTIME_EXIT =
  /(?<=^exited .*) at (runtime\.exit.*|_[eE]xit \(.*\)|.+ \((lib)?(python|jvm|java|jli|node)[^():]*\))$/;

/** Before 0.7.0, a cause could end with the frame in which a runtime exits. Up to 1.4.6, `expect.known` ignored it. */
export const knownCauses: ScenarioStep = {
  changedIn: '2.0.0',
  apply: (scenario) =>
    edited(scenario, ({ path, data }) => {
      const hasFrame = path.startsWith('expect.known') && typeof data === 'string' && RUNTIME_EXIT.test(data);
      return hasFrame ? { value: JSON.stringify(data.replace(RUNTIME_EXIT, '')) } : undefined;
    }),
};
