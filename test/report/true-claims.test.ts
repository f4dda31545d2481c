// A report claims only what its runs show.
import { describe, expect, it } from 'vitest';
import { catalogue } from '../../src/cli/commands/explain/catalogue.ts';
import { codeWarning, withFacts } from '../../src/core/runner/facts/seed-facts.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import type { RunResult, ScenarioResult } from '../../src/core/runner/scenario-result.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { defaultReport } from '../../src/report/terminal/default-report.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

const load = (...lines: readonly string[]) => scenariosOf(['scenario: claims', ...lines].join('\n'));
const runsOf = (scenario: Scenario, seeds: readonly number[]) => seeds.map((seed) => runSeed(scenario, seed).result);

function sweepOf(scenario: Scenario, runs: readonly RunResult[]): ScenarioResult {
  const planned = { ...scenario, run: { ...scenario.run, seeds: [{ first: 1, last: runs.length }] } };
  const sweep = new Sweep(planned, { seedsArePartial: false, denyWarnings: false });
  for (const run of runs) sweep.add(run);
  return sweep.finish();
}

/** The width is so large that no line wraps. */
const reportOf = (...results: readonly ScenarioResult[]) =>
  defaultReport(results, { painter: plainPainter, columns: 400 });

describe('two-phase commit whose coordinator crashes', () => {
  const [UNBLOCKED, BLOCKED] = [1, 4];
  const scenarioWith = (wanted: string, lasts = 'forever') =>
    load(
      'protocol: two-phase-commit\nclients: { count: 2 }\nrun: { for: 3s, settle: 3s }',
      `faults: [{ when: { send: Decision, nth: 5 }, crash: coordinator, for: ${lasts} }]\nexpect: { ${wanted} }`,
    )[0]!;
  const sweepWith = (wanted: string, lasts?: string) => {
    const scenario = scenarioWith(wanted, lasts);
    return sweepOf(scenario, runsOf(scenario, [UNBLOCKED, BLOCKED]));
  };
  const blocking =
    /in seed 4: ac5-termination was not checked for participant\d, .* A bound on in-doubt-time\.max makes such blocking fail/;

  it('does not pass ac5-termination without a coordinator, although some seeds do not block', () => {
    const result = sweepWith('eventually: [ac5-termination]');
    expect(result.verdict).toBe('inconclusive');
    expect(reportOf(result)).not.toContain('✔ ac5-termination');
  });

  it('passes by default, and says how to make blocking fail', () => {
    const result = sweepWith('');
    expect(result.verdict).toBe('pass');
    expect(result.expectations.find(({ name }) => name === 'ac5-termination')!.verdict).toBe('not-judged');
    expect(reportOf(result)).toMatch(blocking);
  });

  it('notes blocking only in a window in which the coordinator is down', () => {
    const since = (event: string) =>
      sweepWith(`eventually: [{ ac5-termination: true, within: 1s, after: ${event} }]`, '2s');
    expect(reportOf(since('crash'))).toMatch(blocking);
    expect(reportOf(since('crash.end'))).toMatch(/^(?!.*was not checked for).*✔ ac5-termination.*✔ PASS/s);
  });

  const finished = (ms: number) => ({ value: ms * 1000, fault: null });
  const cutOff = (ms: number) => ({ value: null, fault: null, observedUs: ms * 1000 });

  it.each([
    ['atMost: 100ms', [cutOff(200), cutOff(300), cutOff(300)]],
    ['atMost: 100ms', [cutOff(200), finished(300), cutOff(50)]],
    ['atMost: 100ms', [{ value: null, fault: null }, finished(300), finished(200)]],
    ['atMost: 400ms', [cutOff(200), cutOff(300), finished(100)]],
    ['atLeast: 200ms, atMost: 290ms', [finished(10), finished(300), finished(250)]],
  ])('names the lowest seed that gives the figure for %s, in any order (%#)', (limits, samples) => {
    const scenario = scenarioWith(`metrics: { in-doubt-time: { ${limits} } }`);
    const [real] = runsOf(scenario, [BLOCKED]);
    const runs = samples.map((sample, index) => ({
      ...real!,
      seed: index + 1,
      metrics: { 'in-doubt-time': [sample] },
    }));
    for (const some of [runs, runs.toReversed(), [runs[1]!]]) {
      const bound = sweepOf(scenario, some).expectations.at(-1);
      expect(bound).toMatchObject({ firstSeed: 2, detail: expect.stringMatching(/^(at least )?300 ms/) });
    }
  });
});

describe('asynchronous primary-backup that loses writes', () => {
  const scenarioWith = (more: string) =>
    load(
      'protocol: { use: primary-backup, mode: asynchronous }\nclients: { count: 2, mix: { write: 1 } }',
      'faults:\n  - { at: 300ms, block: { from: primary, to: { all: backup } }, for: 300ms }',
      '  - { at: 500ms, crash: primary, for: 300ms }\n  - { at: 900ms, isolate: backup, for: 10ms }',
      `run: { for: 1s, settle: 1s }\n${more}`,
    )[0]!;
  const lenient = scenarioWith('');
  const [run] = runsOf(lenient, [1]);
  const shifted = (property: string) =>
    withFacts(run!, [{ kind: 'violated-when-shifted', property, message: `${property} is violated later` }]);

  it('states the loss directly after the pass, with a line that makes it fail', () => {
    const loss = /^✔ PASS .*\n\d+ acknowledged writes were lost over .* allow\. .* under 'expect': (.*)$/m;
    const [, line] = loss.exec(reportOf(sweepOf(lenient, [run!])))!;
    const strict = sweepOf(scenarioWith(`expect: { ${line} }`), [run!]);
    expect(strict.verdict).toBe('fail');
    expect(reportOf(strict)).not.toContain('To make that fail');
  });

  it('prints warnings before notes', () => {
    const result = sweepOf(lenient, [withFacts(run!, [codeWarning('a warning')])]);
    const note = { code: 'scenario', severity: 'note', message: 'a note', line: null, kind: 'scenario-note' } as const;
    const report = reportOf({ ...result, diagnostics: [note, ...result.diagnostics] });
    expect(report).toMatch(/^[^◌]*(◌ warning.*\n)+(◌ (?!warning).*\n)+[^◌]*$/);
  });

  it('reports later faults only if no seed violates the same property', () => {
    const strict = scenarioWith('expect: { always: [all, acknowledged-survives] }');
    const failed = runsOf(strict, [2]);
    const isReported = (property: string) =>
      sweepOf(strict, [shifted(property), ...failed]).diagnostics.some(({ kind }) => kind === 'violated-when-shifted');
    expect([isReported('acknowledged-survives'), isReported('single-primary')]).toEqual([false, true]);
  });

  it.each([
    [[0, 0, 176], /recovery-time.p50 +0 ms.*\nrecovery-time.max +176 ms/],
    [[0, 176, 176], /recovery-time.p50 +176 ms.*\n(?!recovery-time)/],
  ])('adds the maximum to a table only if the median is 0, as for %j', (times, expected) => {
    const metrics = { 'recovery-time': times.map((ms) => ({ value: ms * 1000, fault: null })) };
    const variants = load('protocol: primary-backup\nmatrix: { protocol.mode: [synchronous, asynchronous] }');
    expect(reportOf(...variants.map((each) => sweepOf(each, [{ ...run!, metrics }])))).toMatch(expected);
  });
});

describe('the explanation of a protocol', () => {
  const entries = catalogue().filter(({ kind }) => kind === 'protocols');

  it.each(protocols.map(({ name }) => name))('gives the nodes and liveness properties with which %s runs', (name) => {
    const { nodes, expect: expected } = load(`protocol: ${name}`)[0]!;
    const details = JSON.stringify(entries.find((entry) => entry.name === name)!.details);
    expect(details).toContain(`"${nodes.length} by default`);
    for (const { property } of expected.eventually) expect(details).toContain(`"${property}: `);
  });
});
