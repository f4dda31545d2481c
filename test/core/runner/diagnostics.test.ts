import { expect, it } from 'vitest';
import { rules } from '../../../src/core/runner/diagnostics/registry.ts';
import type { Finding, Rule } from '../../../src/core/runner/diagnostics/rule.ts';
import { RuleSet } from '../../../src/core/runner/diagnostics/rule-set.ts';
import { table } from '../../../src/core/verdicts/table.ts';
import { leaderCrash, runOf } from '../../report/fixtures.ts';

const seenSeeds: Rule<Finding<'seen'> & { readonly seeds: readonly number[] }, object> = {
  kinds: { seen: { when: 'A seed ran.', severity: 'warning', except: { part: 'note' } } },
  start() {
    const seeds: number[] = [];
    return { add: ({ seed }) => void seeds.push(seed), finish: () => [{ kind: 'seen', line: 3, seeds }] };
  },
  word: ({ seeds }) => ({ message: `saw ${seeds}`, remedy: 'Look' }),
};

it('gives a finding the words of its rule, and the severity that its kind has in the scope', () => {
  const applied = new RuleSet([seenSeeds], leaderCrash);
  for (const seed of [1, 2]) applied.add(runOf(seed));
  const diagnostic = { kind: 'seen', code: 'scenario', line: 3, message: 'saw 1,2. Look' };
  expect(applied.finish({ scope: 'whole' })).toEqual([{ ...diagnostic, severity: 'warning' }]);
  expect(applied.finish({ scope: 'part' })).toEqual([{ ...diagnostic, severity: 'note' }]);
});

it('defines each kind once', () => {
  const kinds = [table, ...rules.map((rule) => rule.kinds ?? {})].flatMap(Object.keys);
  expect(kinds.filter((kind, index) => kinds.indexOf(kind) !== index)).toEqual([]);
});
