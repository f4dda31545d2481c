import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { histogramOf } from '../../src/core/metrics/statistics/histogram.ts';
import { SampleCounts } from '../../src/core/metrics/statistics/sample-counts.ts';
import { defaultReport, plainPainter } from '../../src/report/index.ts';
import * as oneByOne from '../core/metrics/one-by-one.ts';
import { failed, passed, resultOf, runOf } from './fixtures.ts';

const verbose = { painter: plainPainter, columns: 80, verbose: true };

describe('the verbose report', () => {
  it('draws the distribution of times', () => {
    const report = defaultReport([passed], verbose);
    const [, drawing = ''] = report.split(/^detection-time \(200 samples\)\n/m);
    const rows = drawing.split('\n\n')[0]!.split('\n');
    expect(rows.length).toBeGreaterThan(3);
    expect(rows.length).toBeLessThanOrEqual(10);
    expect(rows.map((row) => Number(row.trim().split(/\s+/).at(-1))).reduce((sum, count) => sum + count)).toBe(200);
    expect(rows.every((row) => /^ {2} *\d[\d.]*\.\.\d[\d.]* ms {2}/.test(row))).toBe(true);
    expect(report.split('\n').every((line) => line.length <= 80)).toBe(true);
  });

  it('distinguishes the bounds of narrow bins', () => {
    const near = Array.from({ length: 200 }, (_, index) => {
      const { metrics, ...run } = runOf(index + 1);
      return { ...run, metrics: { ...metrics, 'redundancy-time': [{ value: 4_010_000 + index * 450, fault: 0 }] } };
    });
    const [, drawing = ''] = defaultReport([resultOf(near)], verbose).split(/^redundancy-time \(200 samples\)\n/m);
    const labels = drawing
      .split('\n\n')[0]!
      .split('\n')
      .map((row) => row.trim().split('  ')[0]!);
    expect(labels[0]).toBe('4.01..4.02 s');
    expect(new Set(labels).size).toBe(labels.length);
  });

  it('omits the histogram if there are too few samples', () => {
    const few = defaultReport([resultOf([runOf(1)])], verbose);
    expect(few).not.toContain('samples)');
    expect(few).not.toContain('confidence');
  });
});

describe('the verbose report of several seeds', () => {
  const plain = { ...verbose, verbose: false };

  it('gives a confidence interval, because 0 failures in 200 does not mean never', () => {
    const sure = /^confidence {2}0 of 200 seeds failed: failure rate at most 1\.9 % \(95 % confidence\)$/m;
    expect(defaultReport([passed], verbose)).toMatch(sure);
    expect(defaultReport([failed], verbose)).toMatch(/3 of 20 seeds failed: failure rate 5\.2 % to 36(\.\d)? %/);
    expect(defaultReport([passed], plain)).not.toContain('samples)');
  });
});

describe('a histogram of counted samples', () => {
  it('equals the histogram of the individual samples', async () => {
    const samples = fc.array(fc.option(fc.integer({ min: -500, max: 100_000 }), { nil: null, freq: 6 }));
    await fc.assert(
      fc.property(samples, fc.integer({ min: 1, max: 12 }), (values, atMost) => {
        const counts = new SampleCounts();
        for (const value of values) counts.add(value);
        expect(histogramOf(counts.counted(), atMost)).toEqual(oneByOne.histogramOf(values, atMost));
      }),
    );
  });
});
