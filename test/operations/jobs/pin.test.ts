import { expect, it } from 'vitest';
import { pinned } from '../../../src/operations/jobs/shrink/pin.ts';
import { recorded, scenarioOf } from '../../core/runner/scenario-of.ts';

it('pins the faults of a scenario, but not the crashes that its steps repeat', () => {
  const faults = [{ at: '100ms', pause: 'n1', for: '200ms' }];
  const scenario = scenarioOf(`run: { for: 1s, settle: 1s }\nsteps: [crash n2]\nfaults: ${JSON.stringify(faults)}`);
  const { result, trace } = recorded(scenario);
  expect(result.faults).toHaveLength(2);
  expect(pinned({ faults }, result, trace, scenario).faults).toEqual(faults);
});
