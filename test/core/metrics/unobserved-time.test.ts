// Time in which no client asked must not decide a bound. Each case has a control whose clients observe that time.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

/** Runs one seed, and returns a function that judges it by a bound. */
function judgeOf(text: string) {
  const scenarioWith = (bound: string) =>
    scenariosOf(`scenario: a\n${text}\nexpect: { eventually: [], metrics: { ${bound} } }`)[0]!;
  const { result } = runSeed(scenarioWith(''), 1);
  return (bound: string) => {
    const sweep = new Sweep(scenarioWith(bound), { seedsArePartial: false });
    sweep.add(result);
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
