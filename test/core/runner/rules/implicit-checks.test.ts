// A check that the scenario did not ask for must not blame a correct system, and must still find the nearest defect.
import { describe, expect, it } from 'vitest';
import type { Untyped } from '../../../laws/verdicts/defects.ts';
import { builtIn, derived, sweepOf } from './one-seed.ts';

describe('a detector that must stay right after its deadline', () => {
  const COMPLETE = 'expect: { eventually: [{ strong-completeness: true, within: 500ms, after: crash }] }';
  const Heartbeat: Untyped = builtIn('heartbeat').node;
  /** Trusts the crashed n5 for a moment at 3 s, which is when the correct scenarios start a server. */
  class Lapses extends Heartbeat {
    hasLapsed = false;

    onBeatTimeout(...details: unknown[]) {
      super.onBeatTimeout(...details);
      if (this.hasLapsed || this.wallClock() < 3_000_000) return;
      this.hasLapsed = true;
      this.observe({ kind: 'trust', trusted: this.peers.at(-1) });
      this.observe({ kind: 'suspect', suspect: this.peers.at(-1) });
    }
  }
  const lapses = derived('heartbeat', { node: Lapses });
  const rollout = (every: string) => `protocol: ./own.mjs
run: { for: 5s, settle: 1s }
faults:
  - { at: 1s, deploy: [n1, n2, n3], set: { shift: 150ms }, every: ${every}, for: forever }
  - { at: 1500ms, crash: n5, for: forever }
${COMPLETE}`;
  const lateStart = (start: string) => `protocol: ./own.mjs
run: { start: ${start}, for: 7s, settle: 1s }
faults: [{ at: 0s, crash: n5, for: forever }]
${COMPLETE.replace('500ms', '2s')}`;

  it('is not blamed for a rolling restart after the deadline', () => {
    expect(sweepOf(rollout('2s'), derived('heartbeat', {})).verdict).toBe('pass');
  });

  it('is not excused by a rollout that ended before the deadline', () => {
    expect(sweepOf(rollout('100ms'), derived('heartbeat', {})).verdict).toBe('pass');
    expect(sweepOf(rollout('100ms'), lapses).violated).toEqual(['strong-completeness']);
  });

  it('is not excused by the restarts of the rollout from which the deadline counts', () => {
    const release = (shift: string) => `protocol: heartbeat
network: { latency: 1..50ms }
run: { for: 5s, settle: 1s }
faults: [{ at: 1s, deploy: all, set: { shift: ${shift} }, every: 200ms, for: forever }]
expect: { eventually: [{ eventual-strong-accuracy: true, within: 2s, after: deploy }] }`;
    expect(sweepOf(release('49ms')).failure).toMatch(/^not within 2 s after the start of deploy.*started to suspect/);
    expect(sweepOf(release('60ms')).verdict).toBe('pass');
  });

  it('is not blamed for a server that first starts after the deadline', () => {
    expect(sweepOf(lateStart('0..6s'), derived('heartbeat', {})).verdict).toBe('pass');
  });

  it('is not excused by servers that started before the deadline', () => {
    expect(sweepOf(lateStart('0..100ms'), derived('heartbeat', {})).verdict).toBe('pass');
    expect(sweepOf(lateStart('0..100ms'), lapses).violated).toEqual(['strong-completeness']);
  });
});

describe("a user's property that makes sense only after a crash", () => {
  const propertyWith = (create: (context: Untyped) => object) => ({
    name: 'replaced',
    about: 'Another node leads.',
    source: 'none',
    create,
  });
  const throws = propertyWith(({ world }) => ({
    begin() {
      if (!world.servers.some((node: number) => world.isDown(node))) throw new Error('no node is down');
    },
    end: () => ({ kind: 'met', tookUs: 0 }),
  }));
  const needsElection = propertyWith(() => {
    let hasElected = false;
    return {
      onRole(_node: number, { role }: Untyped) {
        hasElected ||= role === 'leader';
      },
      begin() {
        hasElected = false;
      },
      end: () => (hasElected ? { kind: 'met', tookUs: 0 } : { kind: 'late', nodes: [], message: 'no election.' }),
    };
  });
  const inMonitors = (replaced: object) => derived('raft', { monitors: { replaced } });
  const inLiveness = (replaced: object) => derived('raft', { liveness: ['progress', replaced], monitors: undefined });
  const scenario = (window = 'within: 1s, after: crash') => `protocol: ./own.mjs
nodes: 3
clients: { count: 1, rate: 10/s }
run: { for: 3s, settle: 1s }
faults: [{ at: 1s, crash: leader, for: 1500ms }]
expect: { eventually: [progress, { replaced: true, ${window} }] }`;

  it.each([throws, needsElection])('is checked only where it is listed if it is in monitors (%#)', (property) => {
    expect(sweepOf(scenario(), inMonitors(property))).toMatchObject({ verdict: 'pass', remarks: '' });
  });

  it('still fails in the window for which it is listed', () => {
    const tooSoon = scenario('within: 10ms, after: crash');
    expect(sweepOf(tooSoon, inMonitors(needsElection)).violated).toEqual(['replaced']);
  });

  it('keeps its warning about the end of the run if it is in liveness', () => {
    const { verdict, remarks } = sweepOf(scenario(), inLiveness(needsElection));
    expect(verdict).toBe('pass');
    expect(remarks).toMatch(/^warning: .*no election/m);
  });

  it('is told why it was called, and to move to monitors, if it throws in a window that is not listed', () => {
    const { violated, failure } = sweepOf(scenario(), inLiveness(throws));
    expect(violated).toEqual(['exception']);
    expect(failure).toMatch(/because the protocol lists it in 'liveness'.*move it to 'monitors'.*no node is down/);
  });

  it('gets no such advice if it throws in a window that is listed', () => {
    const { failure } = sweepOf(scenario('within: 1s, after: settle'), inLiveness(throws));
    expect(failure).toContain('no node is down');
    expect(failure).not.toContain("'monitors'");
  });
});
