import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/runner/run.js';
import { example, RAFT } from './example.js';

const ANSWERS = new Set(['ok', 'fail', 'role', 'suspect', 'paxos:learn', 'transaction:decided']);

function answersOf(fields: object, steps: string) {
  const scenario = example({ ...fields, steps, run: { for: '1500ms', settle: '100ms' } });
  return runSeed(scenario, 1, { record: true }).record!.trace.filter(({ kind }) => ANSWERS.has(kind));
}

describe('the end of a script', () => {
  it.each([
    [
      { protocol: 'two-phase-commit', nodes: { coordinator: 2, participant: 3 } },
      `cut participant2, request c1 coordinator1 transfer participant1 participant2, play 250ms,
       request c2 coordinator2 transfer participant1 participant3`,
    ],
    [{ protocol: 'two-phase-commit' }, 'request c1 coordinator1 transfer, flush except Decision, drop'],
    [{ protocol: RAFT }, 'play 100ms, crash n1'],
    [{ protocol: RAFT }, 'fire n1 Election, flush, play 120ms, crash n1'],
    [{ protocol: 'paxos' }, 'play 5ms, drop, crash n3'],
    [{ protocol: 'primary-backup' }, 'play 495ms, request c1 n1 write x = 1, flush, crash n1'],
    [{ protocol: 'heartbeat' }, 'play 250ms, crash n2'],
  ])('gives the same decisions at the same times if time is left to pass: %j, %s', (fields, steps) => {
    const answers = answersOf(fields, steps);
    expect(answers.length).toBeGreaterThan(0);
    for (const ending of ['play 5ms', 'wait 200ms', 'next', 'play 50ms, disks auto'])
      expect(answersOf(fields, `${steps}, ${ending}`), ending).toEqual(answers);
  });

  it.each(['n1', 'n2', 'n3'])('does not expire the timers that firing the timer of %s has skipped', (name) => {
    const candidates = answersOf({}, `fire ${name} Election`).filter(({ role }) => role === 'candidate');
    expect(candidates.map(({ node }) => node)).toEqual([name]);
  });
});
