import { describe, expect, it } from 'vitest';
import { ignores } from '../../../laws/verdicts/defects.ts';
import { builtIn, derived, sweepOf } from './one-seed.ts';

/** A built-in protocol whose nodes ignore some events from a time on. */
function deafFrom(name: string, fromMs: number, handlers: readonly string[]) {
  const stage = { microseconds: (ms: number) => ms * 1000, shows() {} };
  return derived(name, { node: ignores(handlers, { fromMs })(builtIn(name).node, stage) });
}

const SHORT = 'clients: { count: 1, rate: 10/s }\nrun: { for: 2s, settle: 1s }\n';

describe('an excuse for permanent faults', () => {
  const FOREVER = 'eventually: [{ progress: true, within: forever }]';

  it.each([
    ['two-phase-commit', 'coordinator'],
    ['raft', 'majority'],
    ['primary-backup', '[view1, primary]'],
  ])('yields to expect.violated in %s', (protocol, target) => {
    const scenario = `protocol: ${protocol}\n${SHORT}faults: [{ at: 1s, crash: ${target}, for: forever }]\n`;
    expect(sweepOf(`${scenario}expect: { ${FOREVER} }`)).toMatchObject({ verdict: 'pass', violated: [] });
    const expected = sweepOf(`${scenario}expect: { ${FOREVER}, violated: [progress] }`);
    expect(expected).toMatchObject({ verdict: 'pass', violated: ['progress'] });
  });

  it('still covers the properties that are not expected to be violated', () => {
    const listed = 'eventually: [{ leader: one, within: forever }, { progress: true, within: forever }]';
    const faults = 'faults: [{ at: 1s, crash: all, for: forever }]';
    const result = sweepOf(`protocol: raft\n${SHORT}${faults}\nexpect: { ${listed}, violated: [progress] }`);
    expect(result).toMatchObject({ verdict: 'pass', violated: ['progress'] });
  });

  const half = derived('raft', { tolerates: (size: number) => Math.floor(size / 2) });
  const withFault = (fault: string) =>
    sweepOf(
      `protocol: ./own.mjs\nnodes: 4\n${SHORT}faults: [{ at: 1s, ${fault}, for: forever }]\nexpect: { ${FOREVER} }`,
      half,
    );

  it("yields to a derived protocol's own tolerance", () => {
    expect(withFault('crash: [n1, n2]')).toMatchObject({ verdict: 'fail', violated: ['progress'] });
  });

  it.each(['crash: [n1, n2, n3]', 'partition: [[n1], [n2], [n3], [n4]]'])(
    'remains beyond that tolerance: %s',
    (fault) => {
      expect(withFault(fault)).toMatchObject({ verdict: 'pass', violated: [] });
    },
  );
});

describe('a property that is listed only for an early window', () => {
  const resigns = deafFrom('raft', 1000, ['onElectionTimeout']);
  const scenario = (fault: string, more = '') =>
    `protocol: ./own.mjs\nnodes: 3\nclients: { count: 0 }\nrun: { for: 2s, settle: 1s }\nfaults: [{ at: 1500ms, ${fault} }]\n` +
    `expect: { eventually: [{ leader: one, within: 1s, after: start }]${more} }`;

  it('fails if it never holds after faults that the protocol tolerates', () => {
    expect(sweepOf(scenario('restart: leader'), resigns).violated).toEqual(['leader']);
  });

  it('passes if the permanent faults exceed that tolerance', () => {
    expect(sweepOf(scenario('crash: all, for: forever'), resigns).verdict).toBe('pass');
  });

  it('does not blame correct Raft for a follower behind a link that is cut later', () => {
    const text =
      'protocol: raft\nnodes: 3\nclients: { count: 1, rate: 5/s }\nrun: { for: 3s }\nfaults:\n' +
      '  - { at: 1s, crash: { any: 1, of: follower }, for: 200ms }\n' +
      '  - { at: 2500ms, block: { from: leader, to: { any: 1, of: follower } }, for: forever }\n' +
      'expect: { eventually: [progress, { converged: true, within: 1s, after: crash.end }] }';
    const { verdict, remarks } = sweepOf(text);
    expect(verdict).toBe('pass');
    expect(remarks).toMatch(/warning: .*did not durably store/);
  });

  it('passes if the scenario turns off the implied check', () => {
    expect(sweepOf(scenario('restart: leader', ', implied: []'), resigns).verdict).toBe('pass');
  });

  it("only warns if it is a user's property, which may make no sense in other windows", () => {
    const early = {
      name: 'early',
      about: 'the window begins with the run',
      source: 'none',
      create: () => ({
        begin() {},
        end: ({ fromUs }: { fromUs: number }) =>
          fromUs === 0 ? { kind: 'met', tookUs: 0 } : { kind: 'late', nodes: [], message: 'too late.' },
      }),
    };
    const text = `protocol: ./own.mjs\nnodes: 3\n${SHORT}expect: { eventually: [{ early: true, within: 1s, after: start }] }`;
    const { verdict, remarks } = sweepOf(text, derived('raft', { liveness: [early], monitors: undefined }));
    expect(verdict).toBe('pass');
    expect(remarks).toMatch(/warning: .*too late.*implied: \[.*converged\]/);
  });
});

describe('replicas that differ at the end of the run', () => {
  const goesDeaf = deafFrom('multi-primary', 1500, ['onPush', 'onNews']);

  it('fail if they still differ once the clients pause', () => {
    const text =
      'protocol: ./own.mjs\nnodes: 2\nclients: { count: 1, rate: 5/s }\nrun: { for: 1s, settle: 2s }\n' +
      'expect: { eventually: [converged], implied: [] }';
    expect(sweepOf(text, goesDeaf).violated).toEqual(['converged']);
    expect(sweepOf(text, derived('multi-primary', {})).verdict).toBe('pass');
  });
});

describe('a detector that declares no timeout', () => {
  const { options, node: Detector } = builtIn('heartbeat');
  const plain = Object.entries<object>(options).map(([name, option]) => [name, { ...option, delaysRecovery: false }]);
  const silent = derived('heartbeat', {
    node: class extends Detector {},
    options: Object.fromEntries(plain),
    recoversWithinUs: undefined,
  });
  const scenario = (timeout: string) =>
    `protocol: { use: ./own.mjs, period: 30s, timeout: ${timeout} }\nnodes: 3\nrun: { for: 200s, settle: 0s }\n` +
    'faults: [{ at: 50s, crash: n1, for: forever }, { at: 199s, crash: n2, for: forever }]\n' +
    'expect: { eventually: [{ strong-completeness: true, within: 100s, after: crash }] }';

  it('gets the rest of its deadline before it must stay right', () => {
    // The second deadline lies after the end of the run.
    expect(sweepOf(scenario('90s'), silent)).toMatchObject({ verdict: 'inconclusive', violated: [] });
  });

  it.each(['', 'expect: { eventually: [{ eventual-strong-accuracy: true, within: forever }] }'])(
    'is watched for several of its heartbeats: %s',
    (expectation) => {
      const text = `protocol: { use: ./own.mjs, period: 10s, timeout: 9s }\nnodes: 2\nrun: { for: 62s }\n${expectation}`;
      expect(sweepOf(text, silent).violated).toEqual(['eventual-strong-accuracy']);
    },
  );

  it('gets extra time for a timeout that is far longer than its period', () => {
    const text =
      'protocol: { use: ./own.mjs, period: 1s, timeout: 600s }\nnodes: 2\n' +
      'faults: [{ at: 1s, crash: n2, for: forever }]\n' +
      'expect: { eventually: [{ strong-completeness: true, within: forever }] }';
    expect(sweepOf(text, silent)).toMatchObject({ verdict: 'pass', violated: [] });
  });

  it('is told which limit to write if it misses the default one', () => {
    const text =
      'protocol: { use: ./own.mjs, period: 30s, timeout: 90s }\nnodes: 2\nrun: { for: 200s }\n' +
      'faults: [{ at: 199s, crash: n2, for: forever }]';
    expect(sweepOf(text, silent).remarks).toMatch(/^inconclusive: .*strong-completeness: true, within: \d+s/);
    expect(sweepOf(text, derived('heartbeat', {})).verdict).toBe('pass');
  });

  it('has time to take back a suspicion after a fault that follows its deadline', () => {
    const text =
      'protocol: { use: ./own.mjs, period: 60s, timeout: 150s }\nnodes: 3\nrun: { for: 400s }\n' +
      'faults: [{ at: 10s, isolate: n3, for: 390s }]\n' +
      'expect: { eventually: [{ eventual-strong-accuracy: true, within: 5s, after: start }] }';
    expect(sweepOf(text, silent)).toMatchObject({ verdict: 'pass', violated: [] });
  });
});

describe('a deadline that examined nothing', () => {
  const { node } = builtIn('three-phase-commit');
  class NeverTerminates extends node.participant {
    doubtLasts() {}
  }
  const blocks = derived('three-phase-commit', { node: { ...node, participant: NeverTerminates } });
  // The doubts begin just after the crash, so the window of the deadline has none.
  const scenario = (more = '') => `protocol: ./own.mjs
${SHORT}faults: [{ when: { sent: Prepare, nth: 10 }, crash: coordinator1, for: forever }]
expect: { eventually: [{ ac5-termination: true, within: 1s, after: crash }${more}] }`;

  it('is inconclusive although the end of the run gives a warning, and is not advised to be removed', () => {
    const { verdict, remarks, details } = sweepOf(scenario(), blocks);
    expect(verdict).toBe('inconclusive');
    expect(remarks).toMatch(/^warning: .*has been in doubt/m);
    expect(details).not.toContain('remove');
  });

  it('gives advice that fails the blocked protocol, but not the correct one', () => {
    const [, entry] = /add (\{.*?\}) to/.exec(sweepOf(scenario(), blocks).details)!;
    expect(sweepOf(scenario(`, ${entry}`), blocks).violated).toEqual(['ac5-termination']);
    expect(sweepOf(scenario(`, ${entry}`), derived('three-phase-commit', {})).verdict).toBe('pass');
  });

  it('is named beside a warning about progress, whose retries have examined something', () => {
    const listedAfter = (fault: string) =>
      sweepOf(`protocol: two-phase-commit
${SHORT}faults: [{ at: 1s, crash: participant1, for: forever }]
expect: { eventually: [{ progress: true, within: 1s, after: ${fault} }] }`);
    expect(listedAfter('pause')).toMatchObject({
      verdict: 'pass',
      details: expect.stringContaining('had nothing to check'),
    });
    expect(listedAfter('crash')).toMatchObject({
      verdict: 'pass',
      details: expect.not.stringContaining('nothing to check'),
    });
  });

  it('may be removed if the end of the run has found nothing either', () => {
    // Two-phase commit promises nothing without its coordinator.
    const { verdict, remarks, details } = sweepOf(scenario(), derived('two-phase-commit', {}));
    expect(verdict).toBe('inconclusive');
    expect(remarks).not.toContain('warning');
    expect(details).toContain("remove it from 'expect'");
  });
});
