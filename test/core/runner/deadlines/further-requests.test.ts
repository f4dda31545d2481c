// The deadline of `progress` covers every request in its window. The rule is in docs/reference/liveness.md.
import { describe, expect, it } from 'vitest';
import type { Request } from '../../../../src/core/models/client.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { Raft } from '../../../../src/protocols/consensus/raft/raft.ts';
import { type Behaviour, damagedStore } from '../extra-time/damaged-store.ts';
import { scenarioOf, scenariosOf } from '../scenario-of.ts';
import { checked, eventually, faults, RAFT } from './checked.ts';

const AFTER_CRASH = eventually('{ progress: true, within: 1s, after: crash }');
const CRASH = '{ at: 1s, crash: n1, for: 100ms }';
/** In these seeds, the client's first request after 2 s is a read. */
const SEEDS = [1, 2, 5];
const CLIENT = 'clients: { count: 1, rate: 20/s }';

const blocksWrites =
  (fromSeconds: number, untilSeconds: number): Behaviour =>
  ({ f, seconds }) =>
    f === 'write' && seconds >= fromSeconds && seconds < untilSeconds ? 'ignore' : 'serve';

function sweepOf(behaviour: Behaviour, ...lines: readonly string[]) {
  const scenario = scenarioOf(lines.join('\n'), damagedStore(behaviour));
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  const runs = SEEDS.map((seed) => runSeed(scenario, seed).result);
  for (const run of runs) sweep.add(run);
  return {
    verdict: sweep.finish().verdict,
    messages: runs.flatMap((run) => run.violations.map((each) => each.message)),
  };
}

describe("a request that follows a client's first response", () => {
  const afterCrash = (behaviour: Behaviour, ...lines: readonly string[]) =>
    sweepOf(behaviour, 'run: { for: 8s }', faults(CRASH), ...lines);

  it('must get its response within the limit too', () => {
    const { messages } = afterCrash(blocksWrites(1.5, 6), CLIENT, AFTER_CRASH);
    expect(messages).toEqual(SEEDS.map(() => expect.stringMatching(/^not within 1 s after .* c1 \(write of/)));
  });

  it('has the whole limit, even if that ends after the window', () => {
    expect(afterCrash(blocksWrites(1.5, 2.3), CLIENT, AFTER_CRASH).verdict).toBe('pass');
  });

  it('is not covered if it is sent after the window', () => {
    expect(afterCrash(blocksWrites(2.1, 6), CLIENT, AFTER_CRASH).verdict).toBe('pass');
  });

  it('may be blocked if mayStop allows that', () => {
    const allowed = 'expect: { mayStop: [updates], eventually: [{ progress: true, within: 1s, after: crash }] }';
    expect(afterCrash(blocksWrites(1.5, 6), CLIENT, allowed).verdict).toBe('pass');
  });

  it('passes its wait on to the next request if its client gives up', () => {
    const impatient = 'clients: { count: 1, rate: 100/s, timeout: 300ms, retry: { attempts: 1 } }';
    const silent: Behaviour = ({ seconds }) => (seconds >= 1.5 && seconds < 6 ? 'ignore' : 'serve');
    expect(afterCrash(silent, impatient, AFTER_CRASH).verdict).toBe('fail');
  });

  it('is in doubt if its client gives up and asks nothing more', () => {
    const stopping = 'clients: { count: 1, rate: 20/s, until: settle, retry: { attempts: 1 } }';
    const silent: Behaviour = ({ seconds }) => (seconds >= 1.5 && seconds < 2.5 ? 'ignore' : 'serve');
    expect(sweepOf(silent, stopping, 'run: { for: 1900ms }', faults(CRASH), AFTER_CRASH).verdict).toBe('inconclusive');
  });

  it('is not blamed for the loss of its own messages', () => {
    const lines = [
      'run: { for: 8s }',
      'clients: { count: 1, rate: 50/s, timeout: 1100ms }',
      'faults: [{ at: 0s, link: { from: n1, to: c1 }, loss: 5%, for: 7s }]',
      eventually('{ progress: true, within: 1s, after: start }'),
    ];
    expect(sweepOf(() => 'serve', ...lines).verdict).toBe('pass');
  });
});

describe('a further fault', () => {
  it.each(['1500ms', '2001ms'])('at %s does not put a deadline in doubt that the clients had met', (at) => {
    const lines = [
      ...RAFT.slice(0, 2),
      'clients: { count: 5, rate: 200/s }',
      'run: { for: 5s }',
      faults('{ at: 1s, crash: follower, for: 100ms }', `{ at: ${at}, pause: all, for: 2s }`),
      AFTER_CRASH,
    ];
    const { verdict, check } = checked(lines);
    expect(verdict).toBe('pass');
    expect(check.detail).not.toContain('waived');
  });

  it('does not excuse a write that had been blocked for most of the limit', () => {
    const both = faults('{ at: 2s, clock: n1, drift: 1ppm, for: forever }', '{ at: 2900ms, pause: n1, for: 1ms }');
    const lines = [CLIENT, 'run: { for: 10s }', both, eventually('{ progress: true, within: 1s, after: clock }')];
    expect(sweepOf(blocksWrites(2, 9), ...lines).verdict).toBe('inconclusive');
  });
});

describe('a limit that counts from the settle phase', () => {
  const WRITTEN = eventually('{ progress: true, within: 2s, after: settle }');

  it('is missed by a write that is blocked for longer', () => {
    expect(sweepOf(blocksWrites(2, 9), CLIENT, 'run: { for: 2s }', WRITTEN).verdict).toBe('fail');
  });

  it('is missed even if the run ends before that write is due', () => {
    expect(sweepOf(blocksWrites(2, 9), CLIENT, 'run: { for: 2s, settle: 2s }', WRITTEN).verdict).toBe('fail');
  });

  it('is met by a slow system that always has requests in flight', () => {
    const slow = ['network: { latency: 700..900ms }', 'clients: { count: 8, rate: 100/s, timeout: 2s }'];
    expect(sweepOf(() => 'serve', ...slow, 'run: { for: 5700ms, settle: 2s }', WRITTEN).verdict).toBe('pass');
  });
});

it.each([
  [3, 'pass'],
  [9, 'inconclusive'],
  [Number.POSITIVE_INFINITY, 'fail'],
])(
  'under the default limit, writes that are blocked from 2 s until %d s give the verdict %s',
  (untilSeconds, verdict) => {
    expect(sweepOf(blocksWrites(2, untilSeconds), CLIENT, 'run: { for: 2s }').verdict).toBe(verdict);
  },
);

it('a stall that begins only after the default deadline is timed in the extra time', () => {
  expect(sweepOf(blocksWrites(4.5, 6), CLIENT, 'run: { for: 2s }').verdict).toBe('pass');
  expect(sweepOf(blocksWrites(4.5, 15), CLIENT, 'run: { for: 2s }').verdict).toBe('inconclusive');
});

describe('with clients that ask any server, and two servers that are lost for good', () => {
  const LINES = [
    'clients: { ask: any }',
    'network: { latency: 50ms }',
    faults('{ at: 2s, crash: [n1, n2], for: forever }'),
  ];

  it('the default limit does not blame a first request that goes to those servers several times in a row', () => {
    expect(runSeed(scenarioOf(LINES.join('\n')), 142).result.verdict).toBe('pass');
  });

  it('a written limit does not blame a later request that goes to those servers several times in a row', () => {
    const written = eventually('{ progress: true, within: 2s, after: settle }');
    const lines = [
      'clients: { ask: any, timeout: 400ms }',
      faults('{ at: 2s, crash: [n1, n2], for: forever }'),
      written,
    ];
    expect(runSeed(scenarioOf(lines.join('\n')), 38).result.verdict).toBe('pass');
  });

  it.each([
    ['none', 'pass'],
    ['timeout-not-randomised', 'inconclusive'],
  ])('a request to such a server does not excuse the time without a leader (bug %s)', (bug, verdict) => {
    const lines = [
      `bug: ${bug}`,
      'network: { latency: 1..3ms }',
      'clients: { count: 3, rate: 10/s, ask: any }',
      'run: { for: 2s }',
      faults('{ at: 1900ms, crash: n1, for: forever }', '{ at: 1900ms, restart: [n2, n3, n4, n5] }'),
    ];
    expect(runSeed(scenarioOf(lines.join('\n')), 1).result.verdict).toBe(verdict);
  });

  describe('if the default deadline lies after the run', () => {
    const LOST_SERVER = 0;
    const CRASH_US = 4_900_000;

    function resultOf(node: typeof Raft) {
      const text = `scenario: late
protocol: { use: ./test.js, electionTimeout: 1..2s }
clients: { ask: any, timeout: 2s }
run: { for: 5s }
${faults('{ at: 1s, crash: n1, for: forever }', '{ at: 4900ms, crash: leader, for: forever }')}`;
      const { verdict, violations } = runSeed(scenariosOf(text, { ...raft, node })[0]!, 18).result;
      return { verdict, properties: violations.map(({ property }) => property) };
    }

    it('requests to those servers extend it', () => {
      expect(resultOf(Raft)).toEqual({ verdict: 'pass', properties: [] });
    });

    it('servers that no longer answer still fail', () => {
      class FallsSilent extends Raft {
        override onRequest(from: NodeId, request: Request) {
          if (this.wallClock() < CRASH_US) super.onRequest(from, request);
        }
      }
      expect(resultOf(FallsSilent)).toEqual({ verdict: 'fail', properties: ['progress'] });
    });

    it('servers that always redirect to a lost one cannot extend it for ever', () => {
      let lastRequestUs = 0;
      class RedirectsToLostServer extends Raft {
        override onRequest(from: NodeId, request: Request) {
          lastRequestUs = this.wallClock();
          if (lastRequestUs < CRASH_US) return super.onRequest(from, request);
          const { session, sequence } = request;
          this.send(from, { type: 'Reply', session, sequence, result: { outcome: 'redirect', hint: LOST_SERVER } });
        }
      }
      expect(resultOf(RedirectsToLostServer)).toEqual({ verdict: 'fail', properties: ['progress'] });
      expect(lastRequestUs).toBeLessThan(200_000_000);
    });
  });
});
