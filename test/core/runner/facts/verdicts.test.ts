// The expected values are the rules of docs/reference/diagnostics.md.
import { expect, it } from 'vitest';
import { deniedWarnings, diagnosticOf, unmetVerdict } from '../../../../src/core/runner/facts/facts.ts';
import { isPart, scopeOf } from '../../../../src/core/runner/facts/scope.ts';
import type { Diagnostic, ExpectationResult, RunResult, Verdict } from '../../../../src/core/runner/scenario-result.ts';
import { explorationVerdict } from '../../../../src/core/verdicts/exploration.ts';
import * as verdicts from '../../../../src/core/verdicts/verdicts.ts';
import { scenarioOf } from '../scenario-of.ts';

const diagnostic = (severity: Diagnostic['severity'], code = 'scenario') => ({ severity, code }) as Diagnostic;
const expectation = (verdict: ExpectationResult['verdict']) => ({ verdict }) as ExpectationResult;

it.each<[Verdict[], Verdict]>([
  [[], 'inconclusive'],
  [['pass'], 'pass'],
  [['pass', 'inconclusive'], 'inconclusive'],
  [['inconclusive', 'fail'], 'fail'],
])('the worst of %j is %s', (all, expected) => {
  expect(verdicts.worstVerdict(all)).toBe(expected);
});

it.each([
  [[], 0, 'pass'],
  [[true], 0, 'pass'],
  [[true], 1, 'inconclusive'],
  [[true, false], 1, 'fail'],
])('a seed whose violations are expected (%j), with %i open checks: %s', (areExpected, open, verdict) => {
  const run = { violations: areExpected.map((expected) => ({ expected })), inconclusive: Array(open) };
  expect(verdicts.seedVerdict(run as unknown as RunResult)).toBe(verdict);
});

it.each([
  [{}, 'not-judged', 'warning', 'pass', false],
  [{ run: 0 }, 'pass', 'note', 'inconclusive', false],
  [{ inconclusive: 1 }, 'pass', 'note', 'inconclusive', false],
  [{ failed: 1, inconclusive: 1 }, 'pass', 'note', 'fail', true],
  [{}, 'fail', 'note', 'fail', true],
  [{}, 'pass', 'inconclusive', 'inconclusive', false],
  [{}, 'pass', 'fail', 'fail', false],
] as const)('the seeds %j, the expectation %s and the diagnostic %s give %s', (counts, met, severity, ...expected) => {
  const seeds = { planned: 2, run: 2, passed: 0, failed: 0, inconclusive: 0, ...counts };
  const result = { seeds, expectations: [expectation(met)], diagnostics: [diagnostic(severity)] };
  expect([verdicts.scenarioVerdict(result), verdicts.hasCounterexample(result)]).toEqual(expected);
});

const found = { finding: { property: 'mark' } };

it.each([
  [{}, 'pass'],
  [{ states: 1 }, 'inconclusive'],
  [{ found }, 'fail'],
  [{ found, goal: 'mark' }, 'pass'],
  [{ goal: 'mark' }, 'fail'],
  [{ goal: 'mark', isComplete: false }, 'inconclusive'],
  [{ unconfirmed: 'safe' }, 'inconclusive'],
  [{ unchecked: ['safe'] }, 'inconclusive'],
  [{ unchecked: ['safe'], allowUnchecked: true }, 'pass'],
  [{ isComplete: false, most: 3, covered: 3 }, 'pass'],
  [{ isComplete: false, most: 3, covered: 2 }, 'inconclusive'],
  [{ isComplete: false }, 'inconclusive'],
  [{ isComplete: false, covered: 1 }, 'pass'],
  [{ isComplete: false, by: 'deviations' }, 'pass'],
])('an exploration with %j: %s', (given, expected) => {
  const explored = {
    question: { goal: null, most: Infinity, by: 'steps', ...given },
    plan: { allowUnchecked: false, ...given },
    coverage: { isComplete: true, covered: 0, states: 2, unchecked: [], ...given },
    found: null,
    unconfirmed: null,
    ...given,
  };
  expect(explorationVerdict(explored)).toBe(expected);
});

it.each([
  ['scenario', false],
  ['lost-seeds', true],
  ['nondeterminism', true],
])('a command with the diagnostic %s is unreliable: %s', (code, isUnreliable) => {
  const diagnostics = [diagnostic('warning'), diagnostic('note'), diagnostic('inconclusive', code)];
  expect(verdicts.commandVerdict([{ verdict: 'inconclusive', diagnostics }])).toEqual({
    verdict: 'inconclusive',
    scenarios: { pass: 0, fail: 0, inconclusive: 1 },
    warnings: 1,
    isUnreliable,
  });
});

it.each([
  ['pass', 'pass', [], 'pass'],
  ['pass', 'fail', [], 'fail'],
  ['fail', 'pass', [], 'fail'],
  ['pass', 'pass', ['typo.yaml'], 'inconclusive'],
] as const)(
  'the sweep %s, the comparison %s and the unmatched files %j give %s',
  (verdict, compared, unmatched, expected) => {
    expect(verdicts.comparedVerdict([{ verdict, diagnostics: [] }], { verdict: compared }, unmatched)).toBe(expected);
  },
);

it.each([
  [true, undefined, 'part', true, 'not-judged'],
  [true, 'seed', 'selected-seed', true, 'not-judged'],
  [true, 'time-budget', 'out-of-time', false, 'inconclusive'],
  [false, undefined, 'whole', false, 'fail'],
] as const)('a mark that is not seen (partial: %s, limited by %s)', (isPartial, limitedBy, ...expected) => {
  const scope = scopeOf(scenarioOf(''), { isPartial, limitedBy });
  expect([scope, isPart(scope), unmetVerdict('not-seen', scope)]).toEqual(expected);
});

it('denies warnings, but not notes', () => {
  const warning = diagnosticOf({ kind: 'probable-mistake', message: 'odd', remedy: 'Fix it' });
  const note = diagnosticOf({ kind: 'redirected', message: 'fine' });
  expect(deniedWarnings([warning, note])).toMatchObject([
    { severity: 'fail', message: 'odd. Fix it' },
    { severity: 'note', message: 'fine' },
  ]);
});

it('warnings and notes pass', () => {
  const severities = ['fail', 'inconclusive', 'warning', 'note'] as const;
  expect(severities.map(verdicts.verdictOfSeverity)).toEqual(['fail', 'inconclusive', 'pass', 'pass']);
});
