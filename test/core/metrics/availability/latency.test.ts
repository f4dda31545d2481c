// The expected values are calculated by hand from the rules of docs/reference/metrics.md.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dividedLatencies, latencyPartsOf } from '../../../../src/core/metrics/availability/latency-parts.ts';
import { rangeOf, timedOperationsOf } from '../../../../src/core/metrics/availability/operation-latency.ts';
import type { MeasuredRun } from '../../../../src/core/metrics/metric.ts';
import { decodeSubset, encodeSubset } from '../../../../src/core/metrics/statistics/subset-counts.ts';
import { registerWorkload } from '../../../../src/core/workloads/register.ts';
import { fault, runOf } from './measured.ts';

const latencies = (operations: string) => timedOperationsOf(runOf(operations)).map(({ latencyUs }) => latencyUs);

describe('the latency', () => {
  it.each([
    ['leaves out the start-up', '0-200, 199-205 c2, 200-210', [10]],
    ['follows an operation into the settle phase, but takes none from it', '0-1, 799-900, 800-805', [101]],
    ['covers the whole run if every operation is in the start-up', '0-200, 10-220 c2', [200, 210]],
    ['leaves out an abort', '0-1, 10-20 fail, 30-35', [5]],
    ['counts an unanswered operation for at least one timeout', '0-1, 10-20 info, 20-25', [50, 5]],
    ['counts it until its series ends', '0-1, 100-160 info, 160-220 info, 500-505', [120, 60, 5]],
    ["ends a series only at its own client's answer", '0-1, 100-160 info, 150-155 c2, 160-220 info', [120, 5, 60]],
    ['counts an operation that is still waiting at the end', '0-1, 700-', [300]],
  ])('%s', (_rule, operations, expected) => {
    expect(latencies(operations)).toEqual(expected);
  });

  it('leaves out an operation that the end of the run cuts off within its timeout', () => {
    expect(timedOperationsOf(runOf('0-1, 10-15, 760-', [], { endUs: 800 }))).toHaveLength(1);
  });

  it('has a range over several lists', () => {
    expect(rangeOf(Float64Array.of(5, 2), Float64Array.of(9, 3))).toEqual({ count: 4, minUs: 2, maxUs: 9, meanUs: 5 });
    expect(rangeOf(Float64Array.of())).toBeNull();
  });
});

describe('the parts of the latency', () => {
  function partsOf(run: MeasuredRun) {
    const parts = dividedLatencies(timedOperationsOf(run), run, {
      parts: latencyPartsOf(registerWorkload, { east: [], west: [] }),
      regionOf: (client) => ['', 'east', 'west'][client],
      entryOf: (id) => ` ${id}`,
    });
    return Object.fromEntries(parts.map(({ metric, entry, values }) => [metric.split('.')[1] + entry, [...values]]));
  }

  it('follow the operation and the region, and a run without faults is free of them', () => {
    expect(partsOf(runOf('0-1, 10-11, 20-22 read c2, 30-33 c3'))).toEqual({
      read: [2],
      write: [1, 3],
      east: [1],
      west: [2],
      'without-faults': [1, 2, 3],
    });
  });

  it('count an operation once, for a fault that it overlaps', () => {
    const faults = [fault(100, 400), fault(200, 210), fault(500, 500)];
    const run = runOf(
      '0-1, 1-2, 2-3, 3-4, 4-5, 90-100, 90-101 c2, 195-207, 300-313, 399-413, 400-415, 495-511',
      faults,
    );
    expect(partsOf(run)).toMatchObject({
      'during-fault 0': [11, 13, 14],
      'during-fault 1': [12],
      'without-faults': [1, 1, 1, 1, 10],
    });
  });

  it('never take a name that has another meaning', () => {
    const parts = latencyPartsOf(registerWorkload, { read: [], max: [], p95: [], 'during-fault': [], eu: [] });
    expect(parts.filter(({ by }) => by === 'region').map(({ name }) => name)).toEqual(['operation-latency.eu']);
  });
});

describe('the stored counts of a part', () => {
  const counted = (counts: readonly number[]) => ({
    values: Float64Array.from(counts.flatMap((count, index) => (count > 0 ? 7 * index : []))),
    counts: Float64Array.from(counts.filter((count) => count > 0)),
  });

  it('decode to the same part', async () => {
    const count = fc.oneof(fc.nat(2), fc.nat(5_000_000));
    const property = fc.property(fc.array(fc.tuple(count, count), { maxLength: 60 }), (pairs) => {
      const [part, whole] = [counted(pairs.map(([own]) => own)), counted(pairs.map(([own, other]) => own + other))];
      expect(decodeSubset(encodeSubset(part, whole), whole)).toEqual(part);
    });
    await fc.assert(property, { seed: 1 });
  });

  it.each(['E', 'CCC', '!'])('are refused if they are %j, and the whole has two single values', (text) => {
    expect(decodeSubset(text, counted([1, 1]))).toBeNull();
  });
});
