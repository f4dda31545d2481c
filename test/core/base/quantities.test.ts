import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  changeSize,
  distinctFigures,
  duration,
  figure,
  instant,
  limit,
  number,
  share,
  timeUnit,
  type Unit,
} from '../../../src/core/base/text/quantities.ts';
import { sized } from '../../size.ts';

describe('quantities', () => {
  it.each([
    [18_000_000, '18 s'],
    [2_310_000, '2.31 s'],
    [412_000, '412 ms'],
    [1_500, '1.5 ms'],
    [500, '500 µs'],
    [0, '0 ms'],
    [-500_000, '-500 ms'],
  ])('formats %d µs as %s', (us, text) => {
    expect(duration(us)).toBe(text);
  });

  it('formats times to the millisecond', () => {
    expect(instant(2_103_400)).toBe('2.103 s');
  });

  it.each([
    [0.612, 'ms', '612 µs'],
    [6.123, 'ms', '6.12 ms'],
    [61.23, 'ms', '61.2 ms'],
    [611.7, 'ms', '612 ms'],
    [1203, 'ms', '1.20 s'],
    [75_300, 'ms', '75.3 s'],
    [0, 'ms', '0 ms'],
    [Number.POSITIVE_INFINITY, 'ms', 'never'],
    [null, 'ms', '–'],
    [0.978, 'share', '97.8 %'],
    [5.91, 'count', '5.9'],
    [3, 'count', '3'],
    [1203, 'count', '1,203'],
    [0.0123, '1/s', '0.012 /s'],
  ] as const)('says %s %s as %s', (value, unit, text) => {
    expect(figure(value, unit)).toBe(text);
  });

  it.each([
    [1, '100 %'],
    [0, '0 %'],
    [0.95, '95 %'],
    [0.07, '7 %'],
    [0.99996, '99.996 %'],
    [0.9999999, '99.99999 %'],
    [0.0000001, '0.00001 %'],
    [1 - 2 ** -53, 'just under 100 %'],
    [1.002, '100.2 %'],
    [1.264, '126 %'],
    [3.02, '302 %'],
  ])('formats %d as %s', (value, text) => {
    expect(share(value)).toBe(text);
  });

  it('never rounds a percentage to 0 or 100', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 1, minExcluded: true, maxExcluded: true, noNaN: true }), (value) => {
        expect(share(value)).not.toMatch(/^(0|100)(\.0+)? %$/);
      }),
    );
  });

  it('uses one unit for figures that are compared', () => {
    expect(timeUnit(214, 603).suffix).toBe('ms');
    expect(timeUnit(4020, 4400).suffix).toBe('s');
    expect(timeUnit(300, 12_000).suffix).toBe('s');
    expect(timeUnit(0.2, 0.9).suffix).toBe('µs');
  });

  it('keeps two digits of small numbers', () => {
    expect([number(0.0314159), number(123.4), number(5.96)]).toEqual(['0.031', '123', '6.0']);
  });
});

describe('a figure beside a bound', () => {
  it.each([
    [900.2, 'ms', { atMost: 900 }, '900.2 ms'],
    [899.8, 'ms', { atMost: 900 }, '900 ms'],
    [999.7, 'ms', { atLeast: 1000 }, '0.9997 s'],
    [1000.001, 'ms', { atMost: 1000 }, '1.000001 s'],
    [1234.4, 'ms', { atLeast: 1234 }, '1.234 s'],
    [0.98996, 'share', { atLeast: 0.99 }, '98.996 %'],
    [0.999_991, 'share', { atLeast: 1 }, '99.999 %'],
    [5.04, 'count', { atMost: 5 }, '5.04'],
    [1.001 / 60, '1/s', { atMost: 1 / 60 }, '1.001 /m'],
    [1 / 60, '1/s', { atMost: 1 / 60 }, '1 /m'],
    [0.1 + 0.2, 'count', { atMost: 0.3 }, 'just over 0.3'],
  ] as const)('shows %d %s beside %o as %s', (value, unit, bound, text) => {
    expect(figure(value, unit, [bound])).toBe(text);
  });

  it('tells two different values apart', () => {
    expect(distinctFigures(0.9994, 0.9986, 'share')).toEqual(['99.94 %', '99.86 %']);
  });

  it('keeps a change on its side of the tolerance', () => {
    expect([0.1004, -0.0996].map((change) => changeSize(change, 0.1))).toEqual(['10.04%', '10.0%']);
  });

  /** The size of each printed unit, in a unit that makes all of them whole numbers. */
  const SIZES: Readonly<Record<string, bigint>> = {
    '': 1n,
    '%': 1n,
    µs: 1n,
    ms: 1000n,
    s: 1_000_000n,
    '/h': 1n,
    '/m': 60n,
    '/s': 3600n,
  };

  /** Reads a figure as a person would, in exact arithmetic. */
  function read(text: string): bigint {
    const [, side, whole, fraction = '', unit] = /^(?:just (over|under) )?([\d,]+)(?:\.(\d+))? ?(.*)$/.exec(text)!;
    const size = BigInt(whole!.replaceAll(',', '') + fraction.padEnd(30, '0')) * SIZES[unit!]!;
    return size + (side === 'over' ? 1n : side === 'under' ? -1n : 0n);
  }

  /** Limits as a scenario can write them. */
  const digits = fc.oneof(fc.integer({ min: 0, max: 1100 }), fc.integer({ min: 0, max: 100_000_000 }));
  const limits: Readonly<Record<Unit, fc.Arbitrary<number>>> = {
    ms: fc.tuple(digits, fc.constantFrom(1, 1000)).map(([count, us]) => (count * us) / 1000),
    share: fc.tuple(digits, fc.constantFrom(1e3, 1e8)).map(([count, parts]) => Math.min(1, count / parts)),
    count: fc.tuple(digits, fc.constantFrom(1, 10, 1e4)).map(([count, parts]) => count / parts),
    '1/s': fc.tuple(digits, fc.constantFrom(1, 10, 60, 600, 3600)).map(([count, seconds]) => count / seconds),
  };

  it.each(['ms', 'share', 'count', '1/s'] as const)('looks met exactly if it is met, in %s', async (unit) => {
    const offset = fc.tuple(fc.integer({ min: -9, max: 9 }), fc.integer({ min: 1, max: 17 }));
    const operator = fc.constantFrom('atMost', 'atLeast');
    await fc.assert(
      fc.property(limits[unit], limits[unit], offset, operator, (near, other, [steps, exponent], key) => {
        const value = Math.abs(near + (near || 1) * steps * 10 ** -exponent);
        const otherKey = key === 'atMost' ? 'atLeast' : 'atMost';
        const bound = { atMost: 0, atLeast: 0, [key]: near, [otherKey]: other };
        const shown = read(figure(value, unit, [bound]));
        expect(shown > read(limit(bound.atMost, unit))).toBe(value > bound.atMost);
        expect(shown < read(limit(bound.atLeast, unit))).toBe(value < bound.atLeast);
      }),
      { seed: 1, numRuns: sized(2000, 50_000) },
    );
  });
});
