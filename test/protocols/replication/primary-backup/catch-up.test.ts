import { describe, expect, it } from 'vitest';
import { reaches, runsOf, violationsOf } from '../../presets/run.ts';

/** From 500 ms, only n2 receives updates. Its crash then leaves n3 as the only backup of a new view. */
function runsWithBlockFor(duration: string) {
  return runsOf(
    `protocol: { use: primary-backup, mode: semi-synchronous }
run: { for: 2s, settle: 1s }
faults:
  - { at: 500ms, block: { from: n1, to: n3 }, for: ${duration} }
  - { at: 800ms, crash: n2, for: 1200ms }
  - { at: 1500ms, crash: n1, for: 500ms }`,
    2,
  );
}

describe('a semi-synchronous backup that lacks updates from an earlier view', () => {
  it('is not promoted', () => {
    const runs = runsWithBlockFor('1s');
    expect(violationsOf(runs)).toEqual([]);
    expect(reaches(runs, 'primary-replaced')).toBe(false);
  });

  it('is promoted once it has received them', () => {
    const runs = runsWithBlockFor('600ms');
    expect(violationsOf(runs)).toEqual([]);
    expect(reaches(runs, 'primary-replaced')).toBe(true);
  });
});
