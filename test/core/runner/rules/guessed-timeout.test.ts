// A user's detector need not mark its timeout. splitbrain then guesses it, and a guess may only warn.
import { describe, expect, it } from 'vitest';
import { defineProtocol, Node } from '../../../../src/api/index.ts';
import type { Untyped } from '../../../laws/verdicts/defects.ts';
import { builtIn, derived, sweepOf } from './one-seed.ts';

const ACCURACY = 'eventual-strong-accuracy';

/** Each mistake lengthens the timeout for that peer by `increment`. It is correct unless `cleanup` has a `defect`. */
class Detector extends (Node as Untyped) {
  timeouts = new Map();
  suspected = new Set();

  onStart() {
    for (const peer of this.peers) {
      this.timeouts.set(peer, this.options.timeout);
      this.setTimer('Silence', this.options.timeout, peer);
    }
    this.setTimer('Cleanup', this.options.cleanup);
    this.onBeatTimeout();
  }

  onBeatTimeout() {
    this.broadcast({ type: 'Alive' });
    this.setTimer('Beat', this.options.period);
  }

  onCleanupTimeout() {
    for (const peer of this.peers) {
      if (this.options.defect === 'accuses') this.onSilenceTimeout(peer);
      if (this.options.defect === 'forgets') this.trust(peer);
    }
    this.setTimer('Cleanup', this.options.cleanup);
  }

  onSilenceTimeout(peer: number) {
    this.suspected.add(peer);
    this.observe({ kind: 'suspect', suspect: peer });
  }

  onAlive(peer: number) {
    if (this.suspected.has(peer)) this.timeouts.set(peer, this.timeouts.get(peer) + this.options.increment);
    this.trust(peer);
    this.setTimer('Silence', this.timeouts.get(peer), peer);
  }

  trust(peer: number) {
    if (this.suspected.delete(peer)) this.observe({ kind: 'trust', trusted: peer });
  }
}

function detector({ marksTimeout = false } = {}) {
  const duration = (value: string) => ({ kind: 'duration', about: 'A duration.', default: value });
  return defineProtocol({
    name: 'own',
    about: 'A heartbeat detector.',
    node: Detector,
    nodes: 3,
    receives: { Alive: true },
    timers: { Beat: true, Silence: true, Cleanup: true },
    options: {
      period: duration('100ms'),
      timeout: { ...duration('300ms'), delaysRecovery: marksTimeout },
      increment: duration('5ms'),
      cleanup: duration('10s'),
      defect: { kind: 'choice', about: 'What a cleanup does.', of: ['none', 'accuses', 'forgets'], default: 'none' },
    },
    isDetector: true,
    liveness: ['strong-completeness', ACCURACY],
  } as Untyped);
}

const scenario = (options: string, settle = '3s') => `protocol: { use: ./own.mjs, ${options} }
run: { for: 2s, settle: ${settle} }
faults: [{ at: 1s, crash: n3, for: forever }]
`;

describe('a detector whose longest option is not its timeout', () => {
  it('passes without a warning if it makes no mistake', () => {
    expect(sweepOf(scenario('defect: none'), detector())).toMatchObject({ verdict: 'pass', remarks: '' });
  });

  it('gets a warning that names the option if it was right for as long as the run lasted', () => {
    const { verdict, remarks } = sweepOf(scenario('defect: accuses'), detector());
    expect(verdict).toBe('pass');
    expect(remarks).toMatch(/^warning: .*still wrong long after the run.*the option 'cleanup'.*delaysRecovery/);
  });

  it('has that mistake as a violation if the scenario expects one', () => {
    const expecting = (defect: string) =>
      sweepOf(
        `${scenario(`defect: ${defect}`)}expect: { eventually: [${ACCURACY}], violated: [${ACCURACY}] }`,
        detector(),
      );
    expect(expecting('accuses')).toMatchObject({ verdict: 'pass', violated: [ACCURACY] });
    expect(expecting('none')).toMatchObject({ verdict: 'fail', violated: [] });
  });

  it('does not pass if its settle phase includes the mistake', () => {
    expect(sweepOf(scenario('defect: accuses', '12s'), detector()).violated).toEqual([ACCURACY]);
  });

  it('is no longer watched for that long if it marks its timeout, as the warning says', () => {
    const marked = detector({ marksTimeout: true });
    expect(sweepOf(scenario('defect: accuses'), marked)).toMatchObject({ verdict: 'pass', remarks: '' });
  });

  it('fails if it is never right for as long as the run lasted, although it is right at its deadline', () => {
    const { violated, failure } = sweepOf(scenario('defect: accuses, cleanup: 2900ms', '3s, start: 0'), detector());
    expect(violated).toEqual([ACCURACY]);
    expect(failure).toContain('extra time');
  });

  it('fails if it trusts a crashed node for good, however late', () => {
    expect(sweepOf(scenario('defect: forgets'), detector()).violated).toEqual(['strong-completeness']);
  });
});

describe('a detector that is still learning when the run ends', () => {
  // Heartbeats are at most 179 ms apart, so six mistakes about a peer are the most that it can make.
  const learner = `${scenario('timeout: 150ms', '2s')}nodes: 4\nnetwork: { latency: 1..80ms }\n`;
  const SEED_WITH_LATE_MISTAKES = 2;
  const marked = detector({ marksTimeout: true });

  const listing = (within: string) => `expect: { eventually: [{ ${ACCURACY}: true, ${within} }] }`;
  const WRITTEN = listing('within: 2s, after: settle');

  it.each([false, true])('does not fail a default limit (marked timeout: %s)', (marksTimeout) => {
    expect(sweepOf(learner, detector({ marksTimeout }), SEED_WITH_LATE_MISTAKES).violated).toEqual([]);
  });

  it('passes without a limit', () => {
    expect(sweepOf(learner + listing('within: forever'), marked, SEED_WITH_LATE_MISTAKES).verdict).toBe('pass');
  });

  it('may be a subclass of heartbeat, but not the built-in detector', () => {
    const using = (name: string) =>
      `protocol: { use: ${name}, period: 30s, timeout: 30s }\nnodes: 2\nnetwork: { latency: 1..20ms }\nrun: { for: 2h }\n${WRITTEN}`;
    expect(sweepOf(using('heartbeat')).remarks).toMatch(/failed only in the extra time$/m);
    const subclass = derived('heartbeat', { node: class extends builtIn('heartbeat').node {} });
    expect(sweepOf(using('./own.js'), subclass).remarks).toContain('still learning');
  });

  it.each([
    ['errs within the run', 'defect: accuses, cleanup: 4500ms', '', ACCURACY],
    ['has no deadline', 'defect: accuses, cleanup: 1s', `[{ ${ACCURACY}: true, within: forever }]`, ACCURACY],
    ['forgets a crash', 'defect: forgets, cleanup: 4500ms', '', 'strong-completeness'],
  ])('is not what the report suggests if a detector %s', (_defect, options, list, property) => {
    const text = scenario(options) + (list && `expect: { eventually: ${list} }`);
    const { violated, remarks } = sweepOf(text, marked);
    expect(violated).toEqual([property]);
    expect(remarks).not.toContain('learning');
  });
});
