import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { resultOfSeed } from '../../src/core/runner/sweep/sweep.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { github } from '../../src/report/reporters/github.ts';
import { json } from '../../src/report/reporters/json.ts';
import { junit } from '../../src/report/reporters/junit.ts';
import { markdown } from '../../src/report/reporters/markdown.ts';
import { ndjson } from '../../src/report/reporters/ndjson.ts';
import type { Reporter } from '../../src/report/reporters/reporter.ts';
import { scenarioOf } from '../core/runner/scenario-of.ts';

function oneSeed(bound: string) {
  const scenario = scenarioOf(
    `nodes: 3\nclients: { count: 1 }\nrun: { for: 1s, settle: 0s }\nexpect: { eventually: [], metrics: { ${bound} } }`,
  );
  return resultOfSeed(scenario, runSeed(scenario, 1).result);
}

describe('one selected seed', () => {
  it.each([
    ['operation-latency.p99: { atMost: 1us }', 'inconclusive'],
    ['operation-latency.mean: { atLeast: 10s }', 'inconclusive'],
    ['operation-latency.max: { atMost: 1us }', 'fail'],
    ['operation-latency.p99: { atMost: 10s }', 'pass'],
  ])('with %s is %s', (bound, verdict) => {
    expect(oneSeed(bound).verdict).toBe(verdict);
  });
});

describe('a pattern that matches no file', () => {
  it.each<[string, Reporter, RegExp]>([
    ['json', json, /^ {2}"verdict": "inconclusive",\n {2}"unmatched": \[\s*"gone"/m],
    ['ndjson', ndjson, /"type":"unmatched","argument":"gone"/],
    ['junit', junit, /<error type="inconclusive" message="no scenario file matches"/],
    ['markdown', markdown, /◌ inconclusive\n\n.*no scenario file in gone/],
    ['github', github, /::warning .*no scenario file matches/],
  ])('is reported by %s although every scenario passed', (_, reporter, expected) => {
    const results = [oneSeed('operation-latency.p99: { atMost: 10s }')];
    const context = { version: '0', painter: plainPainter, columns: 80, quiet: false, shard: null, player: null };
    const report = (unmatched: readonly string[]) =>
      [...reporter.report!(results, { ...context, pathOf: String, failureOf: () => null, unmatched })].join('');
    expect(report(['gone'])).toMatch(expected);
    expect(report([])).not.toMatch(/inconclusive"?,?\n|unmatched|no scenario file/);
  });
});
