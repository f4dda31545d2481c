import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { harmless, jsonText, visibleLines } from '../../src/core/base/text/display.ts';
import type { RunResult } from '../../src/core/runner/scenario-result.ts';
import { FaultFreeResponses } from '../../src/core/runner/sweep/fault-free-responses.ts';
import {
  cut,
  cutAtWord,
  flow,
  hang,
  left,
  plural,
  printable,
  right,
  stack,
  widthOf,
  wrap,
} from '../../src/report/terminal/text.ts';
import { runOf } from './fixtures.ts';

function gapOf(runs: readonly RunResult[]): number | null {
  const calm = new FaultFreeResponses();
  for (const run of runs) calm.add(run);
  return calm.meanGapUs;
}

describe('text', () => {
  it('measures columns, not characters', () => {
    expect(widthOf('raft')).toBe(4);
    expect(widthOf('共識')).toBe(4);
    expect(widthOf('e\u0301')).toBe(1);
    expect(widthOf(`${String.fromCharCode(27)}[31mred${String.fromCharCode(27)}[0m`)).toBe(3);
    expect(widthOf('✔▇▲–µ')).toBe(5);
    // Terminals draw each of these as one glyph: a family, a thumb with a skin tone, a flag, a colored heart and a
    // keycap.
    for (const sign of ['👨‍👩‍👧', '👍🏽', '🇩🇪', '❤️', '1️⃣', '𠀀']) expect(widthOf(sign), sign).toBe(2);
  });

  it('aligns', () => {
    expect(left('ab', 4)).toBe('ab  ');
    expect(right('ab', 4)).toBe('  ab');
    expect(right('abcde', 4)).toBe('abcde');
  });

  it('wraps without losing a word', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.stringMatching(/^[a-z]{1,12}$/), { maxLength: 40 }),
        fc.integer({ min: 12, max: 80 }),
        (words, width) => {
          const lines = wrap(words.join(' '), width);
          expect(lines.join(' ').split(' ').filter(Boolean)).toEqual(words);
          expect(lines.every((line) => widthOf(line) <= width)).toBe(true);
        },
      ),
    );
  });

  it('does not split a piece that is wider than a line', () => {
    expect(flow(['a', 'much-too-long', 'b'], ' · ', 6)).toEqual(['a', 'much-too-long', 'b']);
  });

  it('indents continuation lines', () => {
    expect(hang('ab ', ['one', 'two'])).toEqual(['ab one', '   two']);
  });

  it('truncates at the width and marks the cut', () => {
    expect(cut('leader-crash', 8)).toBe('leader-…');
    expect(cut('leader', 8)).toBe('leader');
    expect(widthOf(cut('共識共識', 5))).toBeLessThanOrEqual(5);
  });

  it('breaks lines between characters in scripts without spaces', () => {
    expect(wrap('raft 共識共識共識 ok', 8)).toEqual(['raft', '共識共識', '共識 ok']);
  });

  it('escapes control and invisible characters', () => {
    expect(printable('a\tb\nc\u0007')).toBe('a b c\\x07');
    expect(printable('\u009b31m \u202etxet\u2069 \u200b \ud800')).toBe(
      '\\x9b31m \\u{202e}txet\\u{2069} \\u{200b} \\u{d800}',
    );
    expect(printable('👨‍👩‍👧 é 共識')).toBe('👨‍👩‍👧 é 共識');
    expect(visibleLines('a  b\r\nc')).toBe('a  b\\x0d\nc');
  });

  it('allows the color codes of reports and no other escape sequences', () => {
    const esc = String.fromCharCode(27);
    expect(harmless(`${esc}[31mred${esc}[39m ${esc}[2J${esc}[5m`)).toBe(`${esc}[31mred${esc}[39m \\x1b[2J\\x1b[5m`);
  });

  it('writes equivalent JSON without control characters', () => {
    const value = { 'a\u009b': '\u202e\u007f ##[error] 共\u{e0041}\n' };
    const text = jsonText(value);
    expect(JSON.parse(text)).toEqual(value);
    expect(text).not.toMatch(/[\u007f-\u009f\u202e]|##\[/);
    expect(text).toContain('共');
  });

  it('separates blocks with one blank line', () => {
    expect(stack([['a  ', 'b'], [], ['c']])).toBe('a\nb\n\nc');
  });

  it('counts', () => {
    expect([plural(1, 'seed'), plural(1200, 'seed'), plural(2, 'entry', 'entries')]).toEqual([
      '1 seed',
      '1,200 seeds',
      '2 entries',
    ]);
  });
});

describe('the usual gap', () => {
  it('excludes the time during faults', () => {
    const fault = { id: 0, entry: 'faults[0]', verb: 'crash', nodes: [], startUs: 20, endUs: 39, waitedUs: 0 };
    const run = runOf(1, { virtualTimeUs: 60, answers: [2, 2, 0, 1, 2, 2], faults: [fault] });
    expect(gapOf([run, run])).toBe(5);
    expect(gapOf([{ ...run, faults: [{ ...fault, startUs: 0, endUs: null }] }])).toBe(null);
    expect(gapOf([runOf(1, { answers: [] })])).toBe(null);
  });
});

it('shortens fields after a whole word, unless one word fills the width', async () => {
  expect(cutAtWord('term 2 entries [1 2 3]', 12)).toBe('term 2 …');
  expect(cutAtWord('id 0123456789abcdef', 12)).toBe('id 01234567…');
  await fc.assert(
    fc.property(fc.stringMatching(/^[ab 語]{0,40}$/), fc.integer({ min: 2, max: 30 }), (text, width) => {
      expect(widthOf(cutAtWord(text, width))).toBeLessThanOrEqual(width);
    }),
    { seed: 1 },
  );
});
