import { lacksWorkload } from '../../checks/fitting-model.ts';
import type { Finding, Rule } from '../rule.ts';
import { type Checked, haveAllPassed } from './checked.ts';

type Found = Finding<'not-covered'>;

/** Notes that the results of operations which fit no model are not checked. */
export const uncheckedResults: Rule<Found, Checked> = {
  start: () => ({ finish }),
  word: () => ({
    message:
      "the clients' results are checked only if they fit a built-in model, because 'clients.workload' is not set",
  }),
};

function finish(checked: Checked): readonly Found[] {
  return haveAllPassed(checked) && lacksWorkload(checked.scenario) ? [{ kind: 'not-covered' }] : [];
}
