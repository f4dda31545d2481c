import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

function problemsOf(lines: string, run = 'run: { for: 5s }') {
  const text = `scenario: a\nprotocol: raft\n${run}\n${lines}`;
  return loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).problems;
}

const TOO_LONG = 'faults: [{ at: 2s..2100ms, crash: n1, for: 5s }]';

describe('a fault that fits in no seed', () => {
  it('is refused at its length, with both remedies', () => {
    expect(problemsOf(TOO_LONG)).toMatchObject([
      {
        line: 4,
        column: TOO_LONG.indexOf('5s') + 1,
        message: 'the settle phase would end this fault after at most 3s of its 5s',
        suggestion: expect.stringContaining("Raise 'run.for' to 7.1s or more, or shorten the fault"),
      },
    ]);
  });

  it.each([
    ['faults: [{ at: 2s, crash: n1, for: LENGTH }]', '3s', '3001ms'],
    ['faults: [{ at: 2s..4s, crash: n1, for: LENGTH..9s }]', '3s', '4s'],
    ['faults: [{ at: 1s, repeatEvery: 1500ms, times: 3, pause: n1, for: LENGTH }]', '1s', '1200ms'],
    ['faults: [{ when: { observe: leader }, crash: sender, for: LENGTH }]', '4s', '6s'],
    ['faults: [{ when: { observe: leader, delay: 2s }, crash: sender, for: LENGTH }]', '2s', '4s'],
    ['nemesis: [{ crash: any, every: 1s, for: LENGTH }]', '4s', '6s'],
    ['faults: [{ at: 2s, crash: n1 }]\nmatrix: { faults.0.for: [1s, LENGTH] }', '3s', '4s'],
  ])('is refused in %s, unlike its shorter twin', (lines, fitting, longer) => {
    expect(problemsOf(lines.replace('LENGTH', fitting))).toEqual([]);
    expect(problemsOf(lines.replace('LENGTH', longer))).toMatchObject([
      { message: expect.stringContaining('the settle phase would end this fault') },
    ]);
  });

  it.each([
    ['the default length of the run', TOO_LONG.replace('5s', '50s'), ''],
    ['a heal', TOO_LONG.replace(']', ', { at: 4s, heal: all }]'), undefined],
    ['a search', `${TOO_LONG}\nfind: { largest: faults.0.for, in: 1..9s }`, undefined],
    ['a saved regression', `${TOO_LONG}\nsavedBy: 2.0.0`, undefined],
    ['a named mix', 'nemesis: hostile', 'run: { for: 100ms }'],
  ])('is accepted with %s', (_, lines, run) => {
    expect(problemsOf(lines, run)).toEqual([]);
  });
});
