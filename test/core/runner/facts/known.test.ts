import { expect, it } from 'vitest';
import { isKnown } from '../../../../src/core/runner/checks/findings.ts';
import { scenarioOf } from '../scenario-of.ts';

const loss = { property: 'nothing-lost', window: 'a kill at the removal of /log in compact (a.py:25)' };

const knowing = (text: string) => scenarioOf(`nodes: 3\nrun: { for: 1s }\nexpect: { known: ['${text}'] }`).expect;

it.each([
  ['nothing-lost', loss, true],
  ['nothing-lost after a kill at the removal of /log in compact (a.py:31)', loss, true],
  ['nothing-lost after a kill at the removal of /log in recover (a.py:25)', loss, false],
  ['nothing-lost after a kill', loss, false],
  [`linearizable after ${loss.window}`, loss, false],
  [`nothing-lost after ${loss.window}`, { property: loss.property }, false],
])('the entry "%s" accepts %j: %s', (text, failure, expected) => {
  expect(isKnown(failure, knowing(text))).toBe(expected);
});

it.each(['progress', 'leader', 'linearizable', 'log-matching', 'tests'])(
  'the entry %s accepts only that property',
  (name) => {
    const cause = `Error: no ${name} yet`;
    expect(isKnown({ property: name }, knowing(name))).toBe(true);
    for (const property of ['exception', 'assertions']) {
      expect(isKnown({ property, cause }, knowing(name))).toBe(false);
      expect(isKnown({ property, cause }, knowing(`no ${name}`))).toBe(true);
    }
  },
);
