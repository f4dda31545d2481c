// Scenarios whose figures look better than the service was.
import { describe, expect, it } from 'vitest';
import { swept } from '../../report/swept.ts';

describe('a bound on recovery-time', () => {
  const halfWorking = (metrics: string, laterFault = '') => `protocol: two-phase-commit
nodes: { coordinator: 1, participant: 8 }
clients: { count: 3, rate: 10/s, mix: { transfer: 1 } }
faults: [{ at: 1s, crash: participant1, for: 8s }${laterFault}]
run: { for: 9s, settle: 2s }
expect: { metrics: { ${metrics} } }`;
  const bound = 'recovery-time: { atMost: 5s }';

  it.each(['', ', { at: 4s, clock: participant2, drift: 0.1% }'])(
    'is inconclusive if most requests fail after it%s',
    (fault) => {
      const { verdict, diagnostics } = swept(halfWorking(bound, fault));
      expect(verdict).toBe('inconclusive');
      const doubt = diagnostics.find(({ kind }) => kind === 'bound-in-doubt');
      expect(doubt?.message).toMatch(/From 5 s .* still failed.* bound on goodput/);
    },
  );

  it.each([`${bound}, goodput: { atLeast: 1/s }`, 'recovery-time: { atMost: 8s }'])('gets none with %s', (metrics) => {
    expect(swept(halfWorking(metrics))).toMatchObject({ verdict: 'pass', warnings: [] });
  });

  it('gets none for failures during the recovery from a later fault', () => {
    const result = swept(`protocol: raft\nnodes: 3\nclients: { count: 3, rate: 10/s, retry: { attempts: 1 } }
faults: [{ at: 1s, crash: n1, for: 5s }, { at: 4s, crash: n2, for: 2s }]
run: { for: 7s }\nexpect: { metrics: { recovery-time: { atMost: 3s } } }`);
    expect(result.runs[0]!.requests![0]!.failed).toBeGreaterThan(10);
    expect(result).toMatchObject({ verdict: 'pass', warnings: [] });
  });
});

it('a crash loop gives the same outage as one crash, if no write succeeds in either', () => {
  const outageOf = (fault: string) =>
    swept(`protocol: { use: primary-backup, mode: asynchronous, minReplicas: 2, lease: 80ms }\nnodes: 3
clients: { count: 3, rate: 5/s, mix: { read: 9, write: 1 }, retry: { attempts: 1 } }
faults: [{ at: 3s, crash: n3, ${fault} }]\nrun: { for: 25s }\nexpect: { always: [] }`).metrics['longest-outage']!.max!;
  const ofOneCrash = outageOf('for: 20s');
  expect(ofOneCrash).toBeGreaterThan(15_000);
  expect(outageOf('repeatEvery: 2s, times: 10, for: 1990ms') / ofOneCrash).toBeCloseTo(1, 1);
});

it.each([
  'protocol: raft\noptions: { n2: { priority: 80 }, n3: { priority: 20 } }\nfaults: [{ at: 1s, crash: n1, for: 2s }]',
  'protocol: { use: primary-backup, failback: true }\nfaults: [{ at: 1s, crash: primary, for: 2s }]',
])('the return of a preferred leader is a change of leader, but no failover: %j', (text) => {
  const { metrics } = swept(`${text}\nnodes: 3\nclients: { count: 1, rate: 5/s }\nrun: { for: 4s }`);
  expect(metrics['leader-changes']!.max).toBe(2);
  expect(metrics['failover-time']!.count).toBe(1);
  expect(metrics['failover-time']!.min).toBeGreaterThan(100);
});

it('a run whose operations succeed only in its extra time is inconclusive, and says that the loss had ended', () => {
  const { verdict, runs, report } = swept('protocol: raft\nnetwork: { loss: 70% }');
  expect(runs[0]!.operations.ok).toBe(0);
  expect(Object.values(runs[0]!.succeeded!).some((count) => count > 0)).toBe(true);
  expect(verdict).toBe('inconclusive');
  expect(report).toContain('without random loss');
  expect(report).not.toContain('run.settle');
});

it('a property without a deadline says if it held only once the loss had ended', () => {
  const reportAt = (loss: string) =>
    swept(
      `protocol: paxos\nnetwork: { loss: ${loss} }\nexpect: { eventually: [{ all-decided: true, within: forever }] }`,
    ).report;
  expect(reportAt('90%')).toContain('without random loss');
  expect(reportAt('5%')).not.toContain('without random loss');
});
