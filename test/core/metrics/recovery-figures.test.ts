// Each recovery figure means what its name says. Every case has its nearest twin on the other side.
import { describe, expect, it } from 'vitest';
import { swept } from '../../report/swept.ts';

const CLIENTS = 'clients: { count: 2, rate: 20/s, mix: { write: 1 } }';

describe('catch-up-time', () => {
  const sweptWith = (backups: number, fault: string) =>
    swept(
      `protocol: { use: primary-backup, backups: ${backups} }\n${CLIENTS}\nrun: { for: 2500ms, settle: 500ms }
faults: [{ at: 1s, ${fault}, for: 1s }]
expect: { metrics: { catch-up-time: { atMost: 1s } } }`,
      [1, 2, 3],
    );

  it.each([
    'crash: primary',
    'crash: backup',
    'crash: n3',
    'pause: n2',
    'isolate: primary',
    'partition: [[n1], [n2, n3, view1]]',
  ])('has no sample for a spare, but has one for a backup, after %s', (fault) => {
    const spare = sweptWith(1, fault);
    expect([spare.verdict, spare.metrics['catch-up-time']?.count ?? 0]).toEqual(['inconclusive', 0]);
    const backup = sweptWith(2, fault);
    expect([backup.verdict, backup.metrics['catch-up-time']!.count]).toEqual(['pass', 3]);
    expect(backup.metrics['catch-up-time']!.min).toBeGreaterThan(0);
  });

  it.each(['crash: any', 'crash: view1'])('has no sample after %s if no replica has to catch up', (fault) => {
    expect(sweptWith(1, fault).verdict).toBe('inconclusive');
  });

  it('has a sample for a backup that returns before a spare replaces it', () => {
    const { metrics } = swept(`protocol: { use: primary-backup, backups: 1, mode: asynchronous, deadAfter: 2s }
${CLIENTS}\nrun: { for: 4s, settle: 1s }\nfaults: [{ at: 3s, crash: n2, for: 500ms }]`);
    expect(metrics['catch-up-time']!.min).toBeGreaterThan(0);
  });

  describe('after the primary returns with an empty disk', () => {
    const emptied = (more: string) =>
      swept(`protocol: { use: primary-backup, mode: asynchronous, pingInterval: 1s, deadAfter: 5s }\nnodes: 2\n${CLIENTS}
run: { for: 5s, settle: 1s }\nfaults: [{ at: 3s, restore: primary, empty: true, for: 500ms }${more}]
expect: { always: all, eventually: [] }`).metrics['catch-up-time']!;

    it('ends when the backup has been emptied too', () => {
      expect(emptied('')).toMatchObject({ count: 1, censored: 0 });
      expect(emptied('').max).toBeLessThan(200);
    });

    it('does not end while the backup keeps the old log', () => {
      const cutOff = ', { at: 3100ms, link: { from: n1, to: n2 }, delay: 1m, for: forever }';
      expect(emptied(cutOff).censored).toBe(1);
    });
  });
});

describe('a rolling restart', () => {
  it('has its longest stall as its recovery-time, although the new primary is far from the clients', () => {
    const { metrics } = swept(`protocol: { use: primary-backup, mode: asynchronous }
nodes: 2
regions: { east: [n1, view1, c1, c2, c3], west: [n2] }
network: { between: 35ms }
clients: { count: 3, timeout: 500ms }
run: { for: 6s, settle: 1s }
faults: [{ at: 1s, deploy: [n1, n2], graceful: true, every: 4s, down: 500ms, for: forever }]`);
    expect(metrics['operation-latency.during-fault']!.p90).toBeGreaterThan(70);
    const longestMs = metrics['longest-outage']!.max!;
    expect(metrics['recovery-time']!.max).toBeGreaterThanOrEqual(longestMs - 20);
    expect(metrics['recovery-time']!.max).toBeLessThan(longestMs + 100);
  });

  it('has no spurious election when a Raft leader hands over', () => {
    const { metrics } = swept(`protocol: raft\nnodes: 3\n${CLIENTS}\nrun: { for: 4s, settle: 1s }
faults: [{ at: 1s, deploy: all, graceful: true, every: 1s, down: 200ms, for: forever }]`);
    expect(metrics['leader-changes']!.max).toBeGreaterThan(0);
    expect(metrics['spurious-elections']!.max).toBe(0);
  });

  it('has a catch-up-time that starts when its last node is back, however rarely the clients ask', () => {
    const { metrics } = swept(`protocol: raft\nnodes: 3\nclients: { count: 1, rate: 2/s, mix: { write: 1 } }
run: { for: 12s, settle: 1s }\nfaults: [{ at: 1s, deploy: all, every: 3s, down: 2s }]`);
    expect(metrics['catch-up-time']!.min).toBeGreaterThan(0);
  });

  it('differs from a follower that deposes a healthy leader', () => {
    const { metrics } = swept(`protocol: { use: raft, preVote: false, checkQuorum: false }\nnodes: 3\n${CLIENTS}
run: { for: 3s, settle: 1s }\nfaults: [{ at: 1s, isolate: follower, for: 1s }]`);
    expect(metrics['spurious-elections']!.max).toBeGreaterThan(0);
  });
});

describe('a mistake-rate of 0', () => {
  const reportOf = (timeout: string, length: string, seeds: readonly number[]) =>
    swept(
      `protocol: { use: heartbeat, period: 1s, timeout: ${timeout} }\nnodes: 3\nrun: { for: ${length}, settle: 0 }`,
      seeds,
    ).report;
  const missedIn = (report: string) => Number(report.match(/missed up to ([\d,]+) false/)![1]!.replaceAll(',', ''));

  it('comes with three mistakes in the observed time, as a daily rate', () => {
    // The first timeout can expire after 3 to 4 s.
    const perDay = missedIn(reportOf('3s', '100s', [1]));
    expect(perDay).toBe(2700);
    expect(missedIn(reportOf('3s', '100s', [1, 2, 3]))).toBeCloseTo(perDay / 3, -2);
  });

  it('rules out nothing if the runs end before a timeout can expire', () => {
    expect(reportOf('30s', '10s', [1])).toContain('too short to rule out any rate of false suspicions');
  });
});
