import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { randomStream } from '../../../src/core/sim/random/random.ts';
import { plainPainter } from '../../../src/report/painter.ts';
import { textFor } from '../../../src/report/reporters/default-text.ts';
import type { ReportContext } from '../../../src/report/reporters/reporter.ts';
import { compare } from '../../../src/tools/compare/node/index.ts';
import { comparisonReport } from '../../../src/tools/compare/report/report.ts';
import { chanceOfOnlyNew } from '../../../src/tools/compare/slow-seeds.ts';
import { passing, root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';

type Values = (seed: number) => number | null;

/** A scenario of a JSON report, with one sample per seed and metric. */
function scenario(metrics: Readonly<Record<string, Values>>, { seeds = 40, first = 1, ...fields } = {}) {
  const unitOf = (name: string) => (name.endsWith('-time') ? 'ms' : 'count');
  const each = <T>(value: (name: string) => T) => Object.fromEntries(Object.keys(metrics).map((n) => [n, value(n)]));
  return {
    name: 'a',
    file: 'a.yaml',
    protocol: 'raft',
    variant: null,
    bug: null,
    overrides: {},
    verdict: 'pass',
    seeds: { planned: seeds },
    expectations: [],
    metrics: each((name) => ({ unit: unitOf(name) })),
    runs: Array.from({ length: seeds }, (_, index) => ({
      seed: first + index,
      violations: [] as { property: string }[],
      metrics: each((name) => [{ [unitOf(name) === 'ms' ? 'valueMs' : 'value']: metrics[name]!(first + index) }]),
    })),
    ...fields,
  };
}

/** From 200 to 400, in no order. */
const noisy = (seed: number) => 200 + ((seed * 7919) % 201);
const recovery = (factor = 1, fields = {}) => scenario({ 'recovery-time': (seed) => noisy(seed) * factor }, fields);

function failing(property: string, isFailing = (seed: number): boolean => seed === 7) {
  const { runs, ...rest } = recovery();
  const violating = runs.map((run) => ({ ...run, violations: isFailing(run.seed) ? [{ property }] : [] }));
  return { ...rest, verdict: 'fail', runs: violating };
}

function compared(before: object | object[], after: object | object[], ...tolerance: string[]) {
  return compare({ scenarios: [before].flat() }, { scenarios: [after].flat() }, { tolerance });
}

async function outcomes(...args: Parameters<typeof compared>) {
  const { scenarios } = await compared(...args);
  return Object.fromEntries(scenarios[0]!.metrics.map(({ name, outcome }) => [name, outcome]));
}

describe('a metric', () => {
  it.each([
    [1, [], 'unchanged'],
    [0.5, [], 'better'],
    [1.1, [], 'worse'],
    [1.11, [], 'regression'],
    [1.3, ['35%'], 'worse'],
    [1.3, ['recovery-time=35%', '1%'], 'worse'],
    [1.3, ['availability=35%'], 'regression'],
    [1.01, ['0'], 'regression'],
  ])('that changes by a factor of %d with the tolerance %j is %s', async (factor, tolerance, outcome) => {
    expect(await outcomes(recovery(), recovery(factor), ...tolerance)).toEqual({ 'recovery-time': outcome });
  });

  it('is paired only if the seeds are the same', async () => {
    expect(await outcomes(recovery(), recovery(1.11, { first: 202 }))).toEqual({ 'recovery-time': 'unchanged' });
    expect(await outcomes(recovery(), recovery(1.5, { first: 101 }))).toEqual({ 'recovery-time': 'regression' });
  });

  it('regresses downwards if more is better', async () => {
    const halved = (name: string, fields = {}) =>
      outcomes(scenario({ [name]: noisy }), scenario({ [name]: (seed) => noisy(seed) / 2 }, fields));
    expect(await halved('throughput')).toEqual({ throughput: 'regression' });
    expect(await halved('own', { moreIsBetter: ['own'] })).toEqual({ own: 'regression' });
    expect(await halved('own', { moreIsBetter: [] })).toEqual({ own: 'better' });
  });

  it('regresses from zero, whatever the tolerance', async () => {
    const [before, after] = [scenario({ 'lost-writes': () => 0 }), scenario({ 'lost-writes': (seed) => seed % 2 })];
    expect(await outcomes(before, after, '500%')).toEqual({ 'lost-writes': 'regression' });
  });

  it('regresses if it is no longer reached', async () => {
    const never = scenario({ 'recovery-time': () => null });
    expect(await outcomes(recovery(), never)).toEqual({ 'recovery-time.not-reached': 'regression' });
  });

  it('regresses in spite of an outlier, which is named as the worst seed', async () => {
    const values: Values = (seed) => (seed === 17 ? 30_000 : noisy(seed) * 2);
    const after = scenario({ 'recovery-time': values }, { variant: 'big', flags: { nodes: '7' } } as object);
    const { verdict, text } = await compared({ ...recovery(), variant: 'big' }, after);
    expect(verdict).toBe('fail');
    expect(text).toContain('Reproduce: npx splitbrain replay a.yaml --seed 17 --variant big --set nodes=7\n');
  });

  it('lists a seed that became much worse although the mean did not', async () => {
    const after = scenario({ 'recovery-time': (seed) => (seed === 17 ? 1500 : noisy(seed)) });
    const { verdict, scenarios, text } = await compared(recovery(), after);
    expect({ verdict, seeds: scenarios[0]!.worseSeeds }).toEqual({ verdict: 'pass', seeds: [17] });
    expect(text).toContain('warning: seed 17 is much worse');
  });

  it('fails with a much slower seed if warnings are denied', async () => {
    const after = scenario({ 'recovery-time': (seed) => (seed === 17 ? 1500 : noisy(seed)) });
    expect((await compare({ scenarios: [recovery()] }, { scenarios: [after] }, { denyWarnings: true })).verdict).toBe(
      'fail',
    );
  });

  it('is printed by --quiet despite a pass only if a seed became much worse', async () => {
    const quietText = async (after: object) => {
      const comparison = comparisonReport(await compared(recovery(), after));
      return textFor([], { painter: plainPainter, columns: 80, quiet: true, comparison } as ReportContext, false);
    };
    const stalled = scenario({ 'recovery-time': (seed) => (seed === 17 ? 1500 : noisy(seed)) });
    expect(await quietText(stalled)).toContain('seed 17 is much worse');
    expect(await quietText(recovery())).toBe('');
  });

  it('is skipped if its definition was revised and the runs are the same', async () => {
    const hashed = (each: ReturnType<typeof recovery>) => ({
      ...each,
      runs: each.runs.map((run) => ({ ...run, hash: `h${run.seed}` })),
    });
    const revised = recovery(2, { metricRevisions: { 'recovery-time': 2 } });
    expect((await compared(hashed(recovery()), hashed(revised))).verdict).toBe('pass');
  });

  it('is inconclusive if its definition was revised and the runs may differ', async () => {
    const { verdict, text } = await compared(recovery(), recovery(2, { metricRevisions: { 'recovery-time': 2 } }));
    expect(verdict).toBe('inconclusive');
    expect(text).toMatch(/definitions differ:\s+recovery-time\.\s+Record\s+a\s+new\s+baseline/);
  });

  it('gets a wider interval with more tests, but not with more identical scenarios', async () => {
    const width = async (factor: number | null) => {
      const others = (each: number) =>
        factor === null ? [] : Array.from({ length: 20 }, (_, index) => recovery(each, { name: `b${index}` }));
      const after = [recovery(1, { first: 101 }), ...others(factor ?? 1)];
      const { low, high } = (await compared([recovery(), ...others(1)], after)).scenarios[0]!.metrics[0]!.change;
      return high - low;
    };
    expect(await width(1)).toBe(await width(null));
    expect(await width(1.01)).toBeGreaterThan(1.2 * (await width(null)));
  });
});

describe('a minority of seeds', () => {
  const stalling = (isSlow: (seed: number) => boolean, first = 1) =>
    scenario({ 'recovery-time': (seed) => noisy(seed) * (isSlow(seed) ? 7 : 1) }, { seeds: 30, first });

  it('that is seven times slower is a regression, unless the tolerance allows it', async () => {
    const reports = [stalling(() => false), stalling((seed) => seed % 5 === 0)] as const;
    expect(await outcomes(...reports)).toEqual({
      'recovery-time': 'unchanged',
      'recovery-time.slow-seeds': 'regression',
    });
    expect((await compared(...reports, 'recovery-time=700%')).verdict).toBe('pass');
  });

  it.each([0.03, 0.1, 0.2])('that stalls at the unchanged rate %d raises at most 1%% false alarms', async (rate) => {
    const random = randomStream('stalls', String(rate));
    const isSlow = () => random() < rate;
    const trials = sized(300, 1000);
    const counts = { pass: 0, fail: 0, inconclusive: 0 };
    for (let trial = 0; trial < trials; trial += 1)
      counts[(await compared(stalling(isSlow), stalling(isSlow, 101))).verdict] += 1;
    expect(counts.fail).toBeLessThanOrEqual(trials / 100);
    expect(counts.pass).toBeGreaterThanOrEqual(0.97 * trials);
  });

  it('has the probability that the closed form gives for one seed and for all seeds', () => {
    // q(1 - q) and (p(1 - p))^n both have their maximum at one half.
    expect(chanceOfOnlyNew(1, 5000, 5000)).toBeCloseTo(0.25, 3);
    expect(chanceOfOnlyNew(4, 4, 4)).toBeCloseTo(0.25 ** 4, 5);
  });
});

describe('a known finding', () => {
  const known = (count: number, flags: object = { known: true, expected: true }) => {
    const { runs, ...rest } = recovery();
    const violations = [{ property: 'linearizable', ...flags }];
    return { ...rest, runs: runs.map((run) => (run.seed <= count ? { ...run, violations } : run)) };
  };

  it.each([
    ['spreads', known(1), known(20), 'regression'],
    ['reaches one more seed', known(1), known(2), 'unchanged'],
    ['is fixed', known(20), known(0), 'better'],
    ['was a failure in the baseline', known(20, {}), known(20), 'unchanged'],
  ])('that %s', async (_, before, after, outcome) => {
    expect(await outcomes(before, after)).toMatchObject({ 'known-seeds.linearizable': outcome });
  });
});

it.each([
  ['0.4.0', 'pass'],
  ['0.5.0', 'inconclusive'],
])('a metric of 0.5.0 that a baseline of %s lacks gives the verdict %s', async (version, verdict) => {
  const after = scenario({ 'recovery-time': noisy, 'leader-changes': () => 1 }, { moreIsBetter: [] } as object);
  const baseline = { tool: { version }, scenarios: [recovery()] };
  expect((await compare(baseline, { tool: { version: '0.5.0' }, scenarios: [after] })).verdict).toBe(verdict);
});

describe('the verdict', () => {
  const added = (fields: object) => [recovery(), { ...recovery(), name: 'b', ...fields }];
  it.each<[string, object | object[], object | object[], string]>([
    ['a new failure', recovery(), failing('linearizable'), 'fail'],
    ['a known failure', failing('linearizable'), failing('linearizable'), 'pass'],
    ['a different failure', failing('linearizable'), failing('log-matching'), 'fail'],
    ['a much more frequent failure', failing('linearizable'), failing('linearizable', () => true), 'fail'],
    ['a fixed failure', failing('linearizable'), recovery(), 'pass'],
    ['an inconclusive scenario', recovery(), recovery(1, { verdict: 'inconclusive' }), 'inconclusive'],
    ['a missing scenario', added({}), recovery(), 'inconclusive'],
    ['an added scenario', recovery(), added({}), 'pass'],
    ['an added scenario that fails', recovery(), added({ verdict: 'fail' }), 'fail'],
    ['a moved scenario', recovery(), recovery(2, { file: 'b/a.yaml' }), 'fail'],
    ['9 seeds', recovery(), recovery(2, { seeds: 9 }), 'inconclusive'],
    ['9 seeds in the baseline', recovery(1, { seeds: 9 }), recovery(), 'inconclusive'],
    ['10 seeds', recovery(1, { seeds: 10 }), recovery(2, { seeds: 10 }), 'fail'],
    ['a kept regression', recovery(), added(recovery(1, { name: 'b', seeds: 1, kept: true })), 'pass'],
    ['empty reports', [], [], 'inconclusive'],
  ])('on %s', async (_, before, after, verdict) => {
    expect((await compared(before, after)).verdict).toBe(verdict);
  });
});

describe('invalid input', () => {
  it.each([
    ['10', 'takes a percentage'],
    ['-5%', 'takes a percentage'],
    ['recovery=5%,availability=1%', 'takes a percentage'],
    ['recovery-tme=5%', "unknown metric 'recovery-tme'"],
  ])('--tolerance %s', async (tolerance, message) => {
    await expect(compared(recovery(), recovery(), tolerance)).rejects.toThrow(message);
  });

  it('a shard or a corrupted report', async () => {
    const shard = join(root, 'test/released/stored/0.1.0/shard-1.json');
    await expect(compare(shard, shard)).rejects.toThrow('is the report of a shard');
    await expect(compared(recovery(), recovery(1, { runs: [{}] }))).rejects.toThrow(
      'scenarios.0.runs.0.seed is missing',
    );
  });
});

it('run --baseline and compare agree in every report', () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'a.yaml'), passing.replace('1..3', '1..10'));
  const cli = (...args: string[]) => splitbrain(args, { directory });
  const read = (name: string) => readFileSync(join(directory, name), 'utf8');
  const reporters = (stem: string) =>
    ['json', 'ndjson', 'junit', 'markdown', 'github', 'html'].map((name) => `--reporter=${name}=${stem}.${name}`);
  expect(cli('run', 'a.yaml', '--reporter', 'json=base.json').code).toBe(0);
  const slow = ['--set', 'protocol.electionTimeout=300..600ms'];
  const ran = cli('run', 'a.yaml', ...slow, '--baseline', 'base.json', ...reporters('run'));
  const checked = cli('compare', 'base.json', 'run.json', ...reporters('compare'));
  expect([ran.code, checked.code]).toEqual([1, 1]);
  expect(checked.stdout).toMatch(/recovery-time .* REGRESSION\s+also regressed:[\s\S]*operation-latency/);
  expect(checked.stdout).toMatch(/(cp|copy) run\.json base\.json/);
  expect(ran.stdout).toContain(checked.stdout.split('\n\n')[0]);
  expect(ran.stdout).toContain('✖ FAIL  small  recovery-time regressed');
  expect(ran.stdout + read('run.markdown')).not.toContain('✔');
  expect(read('run.html')).toMatch(/"totals":"1 failed".*"regression":\{.*"rows":\[\{[^}]*"verdict":"fail"/);
  for (const stem of ['run', 'compare']) {
    expect(JSON.parse(read(`${stem}.json`)).verdict).toBe('fail');
    expect(JSON.parse(read(`${stem}.ndjson`).trim().split('\n').at(-1)!)).toMatchObject({ type: 'compare' });
    expect(read(`${stem}.junit`)).toMatch(/name="small vs baseline: recovery-time" file="a.yaml" time="0">\s+<failure/);
    expect(read(`${stem}.markdown`)).toMatch(/^## splitbrain.*✖ fail[\s\S]*\| REGRESSION \|/);
    expect(read(`${stem}.junit`).match(/<failure/g)).toHaveLength(1);
    expect(read(`${stem}.github`)).toContain('::error file=a.yaml');
    expect(read(`${stem}.html`)).toContain('"outcome":"regression"');
  }
  expect(cli('compare', 'run.json', 'base.json', '--tolerance', '1000%').code).toBe(0);
  expect(cli('run', 'a.yaml', '--baseline', 'base.json', '--reporter', 'json=./base.json').code).toBe(2);

  writeFileSync(join(directory, 'a.yaml'), read('a.yaml').replace('scenario: small', 'scenario: renamed'));
  const renamed = cli('run', 'a.yaml', '--baseline', 'base.json');
  expect(renamed.code).toBe(3);
  const accept = /npx splitbrain (run .*)/.exec(renamed.stdout)![1]!;
  expect(cli(...accept.split(' ')).code).toBe(0);
  expect(cli('run', 'a.yaml', '--baseline', 'base.json').code).toBe(0);
});
