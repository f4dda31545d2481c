import { afterEach, describe, expect, it, vi } from 'vitest';
import { finalLine, progressLine, spokenSeconds } from '../../src/cli/output/progress.ts';
import { chooseColour, columnsOf, decideColour, statusLine, warn } from '../../src/cli/output/terminal.ts';
import { paragraph } from '../../src/report/terminal/text.ts';

describe('decideColour', () => {
  const everything = { NO_COLOR: '1', FORCE_COLOR: '1' };

  it('gives precedence to the flag', () => {
    expect(decideColour(true, everything, false)).toBe(true);
    expect(decideColour(false, everything, true)).toBe(false);
  });

  it('then uses NO_COLOR, FORCE_COLOR and the terminal, in that order', () => {
    expect(decideColour(undefined, everything, true)).toBe(false);
    expect(decideColour(undefined, { FORCE_COLOR: '1' }, false)).toBe(true);
    expect(decideColour(undefined, { FORCE_COLOR: '0' }, true)).toBe(false);
    expect(decideColour(undefined, {}, true)).toBe(true);
    expect(decideColour(undefined, {}, false)).toBe(false);
  });

  it('treats an empty variable as unset', () => {
    expect(decideColour(undefined, { NO_COLOR: '', FORCE_COLOR: '' }, true)).toBe(true);
  });

  it('is off on a dumb terminal', () => {
    expect(decideColour(undefined, { TERM: 'dumb' }, true)).toBe(false);
  });
});

describe('standard error', () => {
  const RED = '\x1b[31mno\x1b[39m\n';

  function writtenTo(isTTY: boolean, TERM: string, write: () => void): string {
    let written = '';
    const stderr = { isTTY, columns: 80, write: (text: string) => (written += text) };
    vi.stubGlobal('process', { env: { TERM }, stderr });
    write();
    vi.unstubAllGlobals();
    return written;
  }

  afterEach(() => chooseColour(undefined));

  it('has colour only if it is a terminal itself, or a flag asks for colour', () => {
    expect(writtenTo(true, 'xterm', () => warn(RED, true))).toBe(RED);
    expect(writtenTo(false, 'xterm', () => warn(RED, true))).toBe('no\n');
    chooseColour(true);
    expect(writtenTo(false, 'xterm', () => warn(RED, true))).toBe(RED);
  });

  it('has no progress line on a dumb terminal', () => {
    const draw = () => {
      statusLine('half');
      statusLine(null);
    };
    expect(writtenTo(true, 'xterm', draw)).toContain('half');
    expect(writtenTo(true, 'dumb', draw)).toBe('');
  });
});

describe('columnsOf', () => {
  it("uses the terminal's width, or 80 without a terminal, and at least 60", () => {
    expect(columnsOf({ isTTY: true, columns: 120 })).toBe(120);
    expect(columnsOf({ isTTY: true, columns: 40 })).toBe(60);
    expect(columnsOf({ columns: 120 })).toBe(80);
  });
});

describe('progress', () => {
  it('shows the progress, the scenario and the remaining time', () => {
    const standing = { scenario: 'raft-leader-crash', done: 50, total: 200, failed: 0, elapsedMs: 1000 };
    const bar = '▇▇▇▇▇▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁';
    expect(progressLine(standing)).toBe(`${bar} 50 of 200 seeds · 50 per second · 3 s left · raft-leader-crash`);
    expect(progressLine({ ...standing, failed: 2 })).toContain(' · 2 failed · ');
  });

  it('formats seconds, minutes and hours', () => {
    expect([0, 59, 60, 3599, 3600, 7800].map(spokenSeconds)).toEqual([
      '0 s',
      '59 s',
      '1 min 0 s',
      '59 min 59 s',
      '1 h 0 min',
      '2 h 10 min',
    ]);
  });

  it('ends with the only wall-clock figures', () => {
    expect(finalLine(200, 2000)).toBe('200 seeds in 2.00 s (100 per second)');
    expect(finalLine(1, 12_000)).toBe('1 seed in 12 s (0.1 per second)');
  });
});

describe('paragraph', () => {
  it('wraps and indents lines without splitting long words', () => {
    expect(paragraph('one two three four', 12, 2)).toBe('  one two\n  three four');
    expect(paragraph('a extraordinarily b', 10, 2)).toBe('  a\n  extraordinarily\n  b');
    expect(paragraph('  ', 10, 2)).toBe('');
  });
});
