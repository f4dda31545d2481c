import { hasBuiltInNodes } from '../../../protocols/kit/built-in.js';
import type { Finding, Rule } from '../rule.js';
import { type Checked, haveAllPassed } from './checked.js';

type Found = Finding<'not-covered'>;

/** Notes that a user's server could forget every write, and still pass. */
export const uncheckedResults: Rule<Found, Checked> = {
  start: () => ({ finish }),
  word: () => ({ message: "no property checks the clients' results, because 'clients.workload' is not set" }),
};

function finish(checked: Checked): readonly Found[] {
  const { protocol, clients, expect } = checked.scenario;
  if (!haveAllPassed(checked) || hasBuiltInNodes(protocol) || expect.isUnchecked || expect.violated.length > 0)
    return [];
  return clients.from === undefined || clients.workload !== null ? [] : [{ kind: 'not-covered' }];
}
