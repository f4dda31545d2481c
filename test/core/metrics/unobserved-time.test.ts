// Time in which no client asked must not decide a bound. Each case has a control whose clients observe that time.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

/** Runs some seeds, and returns a function that judges them by a bound. */
function judgeOf(text: string, seeds: readonly number[] = [1]) {
  const scenarioWith = (bound: string) =>
    scenariosOf(`scenario: a\n${text}\nexpect: { eventually: [], metrics: { ${bound} } }`)[0]!;
  const results = seeds.map((seed) => runSeed(scenarioWith(''), seed).result);
  return (bound: string) => {
    const sweep = new Sweep(scenarioWith(bound), { seedsArePartial: false });
    for (const result of results) sweep.add(result);
    return sweep.finish();
  };
}

const SINGLE_TIMES = ['recovery-time', 'unavailability', 'longest-outage', 'client-outage'];

describe('a primary that waits 2 s for a crashed backup', () => {
  const judgeWith = (think: string) =>
    judgeOf(`protocol: { use: primary-backup, deadAfter: 2s, pingInterval: 200ms }
clients: { count: 1, think: ${think}, mix: { write: 1 } }
run: { for: 10s }
faults: [{ at: 5s, crash: backup, for: 5s }]`);
  const rare = judgeWith('4s');
  const frequent = judgeWith('100ms');

  it.each([...SINGLE_TIMES, 'recovery-time.other'])('does not pass a bound on %s because nobody asked', (name) => {
    const { verdict, diagnostics } = rare(`${name}: { atMost: 1500ms }`);
    expect(verdict).toBe('inconclusive');
    expect(diagnostics.find(({ kind }) => kind === 'bound-in-doubt')?.message).toContain("Raise 'clients.rate'");
    expect(frequent(`${name}: { atMost: 1500ms }`).verdict).toBe('fail');
  });

  it.each(SINGLE_TIMES)('passes a bound on %s that covers the unobserved time', (name) => {
    expect(rare(`${name}: { atMost: 4s }`).verdict).toBe('pass');
  });
});

describe.each([
  {
    wait: '600 ms, in a gap below the outage threshold',
    protocol: '{ use: primary-backup, deadAfter: 600ms, pingInterval: 50ms }',
    fault: 'at: 4750ms, crash: backup, for: 3s',
    think: '900ms',
    missed: '300ms',
    met: '1s',
  },
  {
    wait: '2 s, after a write has succeeded',
    protocol: 'quorum-replication\nnodes: 3',
    fault: 'at: 3950ms, deploy: [n2, n3], every: 1s, down: 3s',
    think: '4s',
    missed: '1500ms',
    met: '5s',
  },
])('a service that is down for $wait', ({ protocol, fault, think, missed, met }) => {
  const judgeWith = (pause: string) =>
    judgeOf(
      `protocol: ${protocol}\nclients: { count: 1, think: ${pause}, mix: { write: 1 } }
run: { for: 10s }\nfaults: [{ ${fault} }]`,
      [1, 2],
    );
  const rare = judgeWith(think);
  const frequent = judgeWith('50ms');

  it.each(SINGLE_TIMES)('passes a bound on %s only if it covers the unobserved time', (name) => {
    const verdicts = (bound: string) => [rare, frequent].map((judge) => judge(`${name}: { atMost: ${bound} }`).verdict);
    expect(verdicts(missed)).toEqual(['inconclusive', 'fail']);
    expect(verdicts(met)).toEqual(['pass', 'pass']);
  });
});

it('the short gaps of some seeds leave a bound passing that another seed has tested', () => {
  const verdictOf = (seeds: readonly number[]) =>
    judgeOf(
      `protocol: raft\nnodes: 3\nclients: { count: 1, think: 10..900ms, mix: { write: 1 } }
run: { for: 4s }\nfaults: [{ at: 2s, crash: follower, for: 1s }]`,
      seeds,
    )('recovery-time: { atMost: 100ms }').verdict;
  const seeds = [1, 2, 3, 4, 5, 6];
  expect(seeds.map((seed) => verdictOf([seed]))).toContain('inconclusive');
  expect(verdictOf(seeds)).toBe('pass');
});

it('the usual pauses of clients leave a bound of zero on a harmless fault passing', () => {
  const judge = judgeOf(`protocol: raft\nnodes: 3\nclients: { count: 1, think: 200ms, mix: { write: 1 } }
run: { for: 4s }\nfaults: [{ at: 2s, crash: follower, for: 1s }]`);
  expect(judge('recovery-time: { atMost: 0ms }').verdict).toBe('pass');
});

describe('two restarts of 6 s that are 20 s apart', () => {
  const judgeWith = (think: string) =>
    judgeOf(`protocol: raft\nnodes: 2\nclients: { count: 1, think: ${think}, mix: { write: 1 } }
run: { for: 60s }
faults: [{ at: 17s, deploy: all, every: 20s, down: 6s, set: { heartbeat: 40ms } }]`);
  const rare = judgeWith('18s');
  const frequent = judgeWith('200ms');

  it.each([
    ...['unavailability', 'longest-outage', 'longest-outage.mean', 'client-outage'].map(
      (name) => `${name}: { atMost: 10s }`,
    ),
    'recovery-time: { atMost: 10s }, total-outage: {}',
    'total-outage: { atMost: 15s }',
    'total-outage.per-fault: { atMost: 15s }',
    'available-time: { atLeast: 75% }',
  ])('do not fail %s because nobody asked between them', (bound) => {
    const { verdict, expectations } = rare(bound);
    expect(verdict).toBe('inconclusive');
    expect(expectations.find(({ kind }) => kind === 'metric')?.detail).toContain("Raise 'clients.rate'");
    expect(frequent(bound).verdict).toBe('pass');
  });

  it.each([...SINGLE_TIMES.map((name) => `${name}: { atMost: 1s }`), 'available-time: { atLeast: 99% }'])(
    'still fail %s, which the observed time misses',
    (bound) => {
      expect(rare(bound).verdict).toBe('fail');
    },
  );
});

it.each([
  ['waits for one answer', 'think: 4s, timeout: 10s'],
  ['gives up and soon asks again', 'think: 500ms, timeout: 200ms, retry: { attempts: 1 }'],
])('an outage fails its bound if a client %s', (_, client) => {
  const judge = judgeOf(`protocol: quorum-replication\nnodes: 3\nclients: { count: 1, mix: { write: 1 }, ${client} }
run: { for: 16s }\nfaults: [{ at: 3500ms, crash: all, for: 8s }]`);
  for (const name of SINGLE_TIMES) expect(judge(`${name}: { atMost: 5s }`).verdict, name).toBe('fail');
});
