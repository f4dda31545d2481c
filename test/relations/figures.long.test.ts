// Relations between the figures of a run, which hold however the metrics are implemented.
import { describe, expect, it } from 'vitest';
import { defineMetrics, type MeasuredRun, type Sample } from '../../src/core/metrics/metric.ts';
import { clipped, lengthOf, merged, type Period, totalOf } from '../../src/core/metrics/timeline/periods.ts';
import { isAbandoned } from '../../src/core/metrics/timeline/vacancies.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import type { RunResult } from '../../src/core/runner/scenario-result.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';
import { sampled, sized } from '../size.ts';
import { type Cell, cells, distantFaultCells, documentOf, lightCells, RATES } from './figures-grid.ts';

/** Set FIRST_SEED to try the relations on other seeds. */
const SEEDS = Array.from({ length: sized(3, 5) }, (_, index) => Number(process.env.FIRST_SEED ?? 1) + index);

/** The clients' timeout, and the shortest timeout of any protocol, before scaling. */
const TIMEOUT_MS = 100;
/** How far a timer, and so a figure, can differ between two runs by chance. */
const CHANCE_MS = 300;
const TIMES = [
  'detection-time',
  'failover-time',
  'recovery-time',
  'unavailability',
  'longest-outage',
  'catch-up-time',
  'leaderless-time',
  'in-doubt-time.longest',
  'quorum-to-decision-time',
];

/** The metrics that are the length of one period. */
const PERIODS = [
  ...TIMES.filter((metric) => metric !== 'leaderless-time'),
  'client-outage',
  'election-time',
  'start-up-time',
];

interface Measured extends Pick<RunResult, 'faults' | 'outages' | 'metrics'> {
  /** The samples of a metric in unscaled milliseconds. One that is unfinished at the end of its run is infinite. */
  times(metric: string): readonly number[];
  /** What the metrics were computed from. */
  readonly record: MeasuredRun;
}

const known = new Map<string, readonly Measured[]>();

function runsOf(cell: Cell): readonly Measured[] {
  const text = JSON.stringify(documentOf(cell));
  if (!known.has(text)) {
    const [scenario] = scenariosOf(text);
    known.set(
      text,
      SEEDS.map((seed) => measured(scenario!, seed, cell.scale)),
    );
  }
  return known.get(text)!;
}

function measured(scenario: Scenario, seed: number, scale: number): Measured {
  const records: MeasuredRun[] = [];
  const recording = defineMetrics({ records: { unit: 'count', about: 'Keeps the record of the run.' } }, () => ({
    samples: (run) => ({ records: [records.push(run)] }),
  }));
  const protocol = { ...scenario.protocol, metrics: [...(scenario.protocol.metrics ?? []), recording] };
  const { faults, outages = [], metrics } = runSeed({ ...scenario, protocol }, seed).result;
  const lengthOfSample = ({ value, isCutShort, observedUs }: Sample) => (isCutShort ? observedUs : value) ?? Infinity;
  const times = (metric: string) => (metrics[metric] ?? []).map((sample) => lengthOfSample(sample) / 1000 / scale);
  return { faults, outages, metrics, times, record: records[0]! };
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const worst = (run: Measured, metric: string) => Math.max(0, ...run.times(metric));
const median = (values: readonly number[]) => values.toSorted((a, b) => a - b)[values.length >> 1]!;
const worstOfEach = (cell: Cell, metric: string) => runsOf(cell).map((run) => worst(run, metric));

const sampledCells = sampled(cells, 13);

describe.each(sampledCells.map((cell) => [cell.name, cell] as const))('%s', (_name, cell) => {
  const { family, rate, scale, protocol } = cell;
  const hasClients = rate > 0;
  const hasOneFault = family === 'clean' || family === 'degraded';
  const hasElections = hasClients && protocol !== 'two-phase-commit';
  const relation = (applies: boolean, title: string, check: () => void) => applies && it(title, check);
  const inEachRun = (applies: boolean, title: string, check: (run: Measured) => void) =>
    relation(applies, title, () => runsOf(cell).forEach(check));

  inEachRun(true, 'no time is negative', (run) => {
    expect(TIMES.filter((metric) => run.times(metric).some((time) => !(time >= 0)))).toEqual([]);
  });

  inEachRun(family === 'healthy' && hasClients, 'there is no outage without faults', ({ outages, metrics }) => {
    expect(outages).toEqual([]);
    expect(metrics['available-time']![0]!.value).toBe(1);
  });

  inEachRun(hasElections, 'each change of leader gives one failover sample', (run) => {
    const abandoned = run.record.vacancies.filter(isAbandoned).length;
    const changes = run.metrics['leader-changes']![0]!.value!;
    expect(run.times('failover-time').filter(Number.isFinite)).toHaveLength(changes + abandoned);
  });

  inEachRun(hasElections, 'no failover is counted twice', (run) => {
    expect(sum(run.times('failover-time').filter(Number.isFinite))).toBeLessThanOrEqual(worst(run, 'leaderless-time'));
  });

  inEachRun(hasElections && family === 'degraded', 'no detection is much faster than the timeout', (run) => {
    expect(Math.min(...run.times('detection-time'))).toBeGreaterThan(TIMEOUT_MS / 4);
  });

  inEachRun(hasClients && family !== 'healthy', 'no outage is counted twice', ({ faults, metrics }) => {
    const recoveries = metrics['recovery-time']!.map(({ fault, value, observedUs }) => ({
      startUs: faults[fault!]!.startUs,
      value: value ?? observedUs,
    }));
    // Recoveries that do not overlap fit between the first fault and that of the next recovery.
    for (const [index, { startUs }] of recoveries.entries()) {
      const earlierUs = sum(recoveries.slice(0, index).map(({ value }) => value ?? Infinity));
      expect(earlierUs).toBeLessThanOrEqual(startUs - faults[0]!.startUs);
    }
  });

  inEachRun(hasClients && hasOneFault, 'every seed gives a sample for its fault', (run) => {
    expect([run.times('recovery-time').length, run.times('unavailability').length]).toEqual([1, 1]);
  });

  inEachRun(hasClients, 'the longest stall of an incident does not exceed that of its run', (run) => {
    expect(worst(run, 'unavailability')).toBeLessThanOrEqual(worst(run, 'longest-outage'));
  });

  inEachRun(hasClients && family === 'degraded', 'a recovery hides no long stall', (run) => {
    expect(worst(run, 'longest-outage')).toBeLessThanOrEqual(2 * Math.max(worst(run, 'recovery-time'), CHANCE_MS));
  });

  relation(rate === RATES.low && family === 'clean', 'fewer requests do not lengthen a recovery', () => {
    const busy = Math.max(...worstOfEach({ ...cell, rate: RATES.high }, 'recovery-time'));
    // If nobody is stalled under load, not even chance can excuse a recovery.
    const chance = busy < TIMEOUT_MS ? TIMEOUT_MS : CHANCE_MS;
    expect(median(worstOfEach(cell, 'recovery-time'))).toBeLessThanOrEqual(busy + chance);
  });

  // Times are whole microseconds, so rounding may reorder two events and send a scaled run on another course.
  relation(scale > 1, 'multiplying every duration multiplies every reported time', () => {
    for (const metric of TIMES) {
      const usual = worstOfEach({ ...cell, scale: 1 }, metric);
      const slow = worstOfEach(cell, metric);
      expect(Math.min(...slow), metric).toBeLessThanOrEqual(1.1 * Math.max(...usual) + 1);
      expect(Math.min(...usual), metric).toBeLessThanOrEqual(1.1 * Math.max(...slow) + 1);
    }
  });
});

/** The failovers after faults during which no write was answered, although the clients were answered later. */
function neededFailovers({ vacancies, service: { usefulAnswers, rule } }: MeasuredRun): readonly Period[] {
  const writtenAt = usefulAnswers.filter(rule.isWrite).map(({ endedUs }) => endedUs!);
  return vacancies
    .filter(({ fault, successor }) => fault !== null && successor !== null)
    .filter(({ fromUs, untilUs }) => !writtenAt.some((timeUs) => fromUs < timeUs && timeUs < untilUs))
    .filter(({ untilUs }) => usefulAnswers.some(({ endedUs }) => endedUs! > untilUs));
}

/** The periods without a fault in which every client sent a request, and every request was served. */
function healthyPeriods({ timeline, service: { operations, rule }, endUs }: MeasuredRun): readonly Period[] {
  const requests = operations.map((each) => ({ ...each, fromUs: each.invokedUs, untilUs: each.endedUs ?? endUs }));
  const missed = requests.filter((each) => !rule.isAnswer(each) || lengthOf(each) > rule.outageThresholdUs);
  const trouble = merged([...timeline.faults, ...missed].sort((a, b) => a.fromUs - b.fromUs));
  const countClients = (some: typeof requests) => new Set(some.map(({ client }) => client)).size;
  return trouble
    .map(({ untilUs }, index) => ({ fromUs: untilUs, untilUs: trouble[index + 1]?.fromUs ?? endUs }))
    .filter(({ fromUs, untilUs }) => {
      const inside = requests.filter((each) => fromUs < each.fromUs && each.untilUs < untilUs);
      return countClients(inside) === countClients(requests);
    });
}

const cellsWithClients = [
  ...sampledCells.filter(({ rate }) => rate > 0),
  ...sampled(lightCells, 7),
  ...distantFaultCells,
];

describe.each(cellsWithClients.map((cell) => [cell.name, cell] as const))('the service of %s', (_name, cell) => {
  it('does not recover before a failover that it needed', () => {
    for (const run of runsOf(cell)) {
      const failoverUs = Math.max(0, ...neededFailovers(run.record).map(lengthOf));
      expect(worst(run, 'recovery-time')).toBeGreaterThanOrEqual(failoverUs / 1000 / cell.scale);
    }
  });

  it('is not unavailable for longer than a client waits', () => {
    for (const run of runsOf(cell)) {
      expect(worst(run, 'unavailability')).toBeLessThanOrEqual(worst(run, 'client-outage'));
      expect(worst(run, 'longest-outage')).toBeLessThanOrEqual(worst(run, 'client-outage'));
    }
  });

  it('has no outage while it is healthy', () => {
    for (const { record } of runsOf(cell)) {
      for (const { fromUs, untilUs } of healthyPeriods(record)) {
        // The wait of the last failure includes the latency of the next request, which is at most the threshold.
        const downUs = totalOf(clipped(record.outages.periods, fromUs, untilUs));
        expect(downUs).toBeLessThanOrEqual(record.service.rule.outageThresholdUs);
      }
    }
  });
});

describe.each([...new Set([...sampledCells, ...cellsWithClients])])('the periods of $name', (cell) => {
  it('give the values of their samples', () => {
    for (const { metrics } of runsOf(cell)) {
      for (const metric of PERIODS) {
        for (const { value, observedUs, period } of metrics[metric] ?? []) {
          // A failure that ended before it was detected has no time.
          if (metric === 'detection-time' && value === null && observedUs === undefined) continue;
          const { fromUs, untilUs, excludedUs = 0 } = period!;
          expect(untilUs - fromUs - excludedUs, metric).toBe(value ?? observedUs);
        }
      }
    }
  });
});

// A trace costs several times as much as its run, so fewer cells are traced. Light loads leave out the most idle time.
describe.each([...sampled(cells, 127), ...sampled(lightCells, 17)])('the traced periods of $name', (cell) => {
  it('start and end with events of the run', () => {
    const [scenario] = scenariosOf(JSON.stringify(documentOf(cell)));
    const { result, record } = runSeed(scenario!, SEEDS[0]!, { record: true });
    const events = new Set([0, result.virtualTimeUs, ...record!.trace.map(({ timeUs }) => timeUs)]);
    for (const [metric, samples] of Object.entries(result.metrics)) {
      const ends = samples.flatMap(({ period }) => (period === undefined ? [] : [period.fromUs, period.untilUs]));
      const untraced = ends.filter((timeUs) => !events.has(timeUs));
      expect(untraced, metric).toEqual([]);
    }
  });
});
