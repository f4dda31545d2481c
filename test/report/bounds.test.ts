import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../src/core/scenario/load.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { defaultReport, jsonReport, plainPainter, sampleSentence } from '../../src/report/index.ts';
import { githubReport } from '../../src/report/reporters/github.ts';
import { junitReport } from '../../src/report/reporters/junit.ts';
import { markdownReport } from '../../src/report/reporters/markdown.ts';

const SAMPLE_US = 1_000_200;

const [scenario] = loadScenarios({
  file: 'close.yaml',
  text: `scenario: close
protocol: raft
nodes: 3
clients: { count: 1, rate: 10/s }
run: { for: 3s, seed: 1 }
faults: [{ at: 1s, crash: leader, for: 1s }]
expect: { metrics: { recovery-time: { atMost: 1s } } }`,
  registry: defaultRegistry(),
}).scenarios;

/** A real run whose only recovery is made to miss its bound by less than three digits show. */
function closeMiss() {
  const { result: run } = runSeed(scenario!, 1);
  const sweep = new Sweep(scenario!, { seedsArePartial: false });
  sweep.add({ ...run, metrics: { ...run.metrics, 'recovery-time': [{ value: SAMPLE_US, fault: 0 }] } });
  return { run, results: [sweep.finish(false)] };
}

describe('a bound that is barely missed', () => {
  const { run, results } = closeMiss();
  const terminal = { painter: plainPainter, columns: 100 };

  it.each([
    ['the terminal report', () => defaultReport(results, terminal)],
    ['the verbose report', () => defaultReport(results, { ...terminal, verbose: true })],
    ['the summary table', () => defaultReport([...results, ...results], terminal)],
    ['Markdown', () => markdownReport(results)],
    ['JUnit', () => junitReport(results)],
    ['GitHub', () => githubReport(results)],
    ['JSON', () => jsonReport(results, { version: '1' })],
    [
      'the example',
      () => sampleSentence(1, { ...run.faults[0]!, cut: [] }, { value: SAMPLE_US }, scenario!.expect.metrics),
    ],
  ])('never looks met in %s', (_, report) => {
    expect(report()).toContain('1.0002 s');
    expect(report()).not.toMatch(/\b1\.00 s/);
  });

  it.each([
    ['JUnit', junitReport],
    ['GitHub', githubReport],
  ])('is named beside the measured value in %s', (_, report) => {
    expect(report(results)).toContain('1.0002 s (expected at most 1 s)');
  });

  it('has a duration of zero in every JUnit element that readers time', () => {
    const elements = junitReport(results).match(/<test(suites|suite|case) [^>]*>/g)!;
    expect(elements.filter((element) => !element.includes(' time="0"'))).toEqual([]);
  });
});
