import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { randomStream } from '../../src/core/sim/random/random.ts';
import { captionsOf } from '../../src/report/narration/captions.ts';
import { example, RAFT } from './example.ts';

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
    [{ protocol: 'primary-backup', clients: { count: 2 } }, 'play 200ms, request c1 n1 write x = 1, flush'],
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

  it('says which timers expire because a step has skipped their deadlines', () => {
    const options = { n1: { electionTimeout: '400ms' } };
    const scenario = example({ options, steps: 'fire n1 Election, play 5ms' });
    const captions = captionsOf(runSeed(scenario, 1, { record: true }).record!.trace, scenario);
    const overdue = captions.filter(({ note }) => note?.includes('a step skipped time'));
    expect(overdue.flatMap(({ nodes }) => nodes).sort()).toEqual(['n2', 'n3']);
  });
});

const SCRIPTS_PER_CASE = 4;
const STEPS_PER_SCRIPT = 4;
const TIMED_STEPS = ['play 5ms', 'play 200ms', 'wait 48ms', 'wait 99ms', 'next'];

describe.each([
  { protocol: 'raft', server: 'n2', request: 'request c1 n1 write x = 1' },
  { protocol: 'primary-backup', server: 'n2', request: 'request c1 n1 write x = 1' },
  { protocol: 'two-phase-commit', server: 'participant2', request: 'request c1 coordinator1 transfer' },
  { protocol: 'paxos', server: 'n2' },
  { protocol: 'heartbeat', server: 'n2' },
])('a generated script for $protocol', ({ protocol, server, request }) => {
  const actions = ['flush', 'drop', `restart ${server}`, ...(request ? [request, `${request}, flush`] : [])];
  const loads = request ? [{}, { clients: { count: 2 } }] : [{}];

  it.each(loads)('has the same answers however it ends: %j', (load) => {
    const fields = { protocol, ...load };
    for (let seed = 1; seed <= SCRIPTS_PER_CASE; seed++) {
      const random = randomStream(String(seed), protocol);
      const pick = (steps: readonly string[]) => steps[Math.floor(random() * steps.length)];
      const drawn = Array.from({ length: STEPS_PER_SCRIPT }, (_, at) => pick(at % 2 === 0 ? TIMED_STEPS : actions));
      // `flush` passes the deadlines of timers, and the crash gives every protocol something to decide.
      const steps = [...drawn, 'flush', `crash ${server}`].join(', ');
      const answers = answersOf(fields, steps);
      expect(answers.length, steps).toBeGreaterThan(0);
      expect(answersOf(fields, `${steps}, play 5ms`), steps).toEqual(answers);
    }
  });
});
