import { describe, expect, it } from 'vitest';
import { shortenedMessage } from '../../src/core/base/text/shorten.ts';
import { stackWithinRun } from '../../src/core/runner/stack.ts';
import { formatTimeline } from '../../src/report/counterexample/format-timeline.ts';
import { defaultReport, jsonReport, plainPainter } from '../../src/report/index.ts';
import { githubReport } from '../../src/report/reporters/github.ts';
import { failed, resultOf, runOf } from './fixtures.ts';

function throwing(message: string) {
  const thrown = { ...failed.evidence.firstFailure!.violation, property: 'exception', message };
  return [resultOf([runOf(3, { verdict: 'fail', violations: [thrown] })], { expectations: [], verdict: 'fail' })];
}

const terminal = { painter: plainPainter, columns: 100 };

describe('a huge message', () => {
  const message = `start${'x%'.repeat(25_000)}end\n    at thrower (main.js:1:1)`;

  it('keeps its start and its stack in the terminal, and is whole in the JSON report', () => {
    const text = defaultReport(throwing(message), terminal);
    expect(text.length).toBeLessThan(5000);
    expect(text.replace(/\s+/g, ' ')).toMatch(/startx.*replay --verbose shows all of it.*end at thrower/);
    expect(jsonReport(throwing(message), { version: '1' })).toContain(JSON.stringify(message));
  });

  it.each([true, false])('is whole in a timeline only if that is verbose: %s', (verbose) => {
    const violations = [{ ...failed.evidence.firstFailure!.violation, message }];
    const text = formatTimeline([], { ...terminal, columns: Number.POSITIVE_INFINITY, violations, verbose });
    expect(text.includes('x%'.repeat(25_000))).toBe(verbose);
  });

  it.each([4000, 4090, 50_000])("leaves room for the command within GitHub's limit at %i characters", (length) => {
    const shown = decodeURIComponent(
      githubReport(throwing('%'.repeat(length)))
        .split('::')[2]!
        .trimEnd(),
    );
    expect(shown.length).toBeLessThanOrEqual(4096);
    expect(shown).toMatch(/replay --verbose shows all of it.*\nReproduce: .* --around violation$/);
  });

  it.each(['', 'a'])('is not cut within a character after %j', (start) => {
    expect(shortenedMessage(`${start}${'😀'.repeat(10_000)}${start}`)).not.toMatch(/\p{Surrogate}/u);
  });
});

it('a long message within the limits is shown whole', () => {
  const message = 'x'.repeat(3000);
  expect(defaultReport(throwing(message), terminal)).toContain(message);
  expect(githubReport(throwing(message))).toContain(message);
});

it("an exception keeps the blank lines within its message, and loses the caller's frames", () => {
  const withStack = (stack: string) => stackWithinRun(Object.assign(new Error(), { stack }));
  expect(withStack('a\n\n \nb\n    at f (x)\n    at LiveRun.advance (y)')).toBe('a\n\n \nb\n    at f (x)');
  expect(withStack('a\n \n\n    at LiveRun.advance (y)')).toBe('a');
});
