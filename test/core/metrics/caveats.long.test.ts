// One figure is not always the whole answer. Each case has a control in which it is.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

function swept(text: string, metrics = '') {
  const scenario = scenariosOf(`scenario: a\n${text}\nexpect: { eventually: [], metrics: { ${metrics} } }`)[0]!;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  const runs = [1, 2].map((seed) => runSeed(scenario, seed).result);
  for (const run of runs) sweep.add(run);
  const result = sweep.finish();
  const caveats = result.diagnostics.filter(({ message }) => message.includes('not the whole answer'));
  expect(caveats.length).toBeLessThanOrEqual(1);
  return { ...result, runs, caveat: caveats[0] };
}

const raft = 'protocol: { use: raft, electionTimeout: 1..2s, heartbeat: 200ms }\nnodes: 3';
const writers = (rate: string, count = 2) =>
  `clients: { count: ${count}, rate: ${rate}, mix: { write: 1 }, timeout: 3s }`;
const slowLinks = `run: { for: 36s }
faults: [{ at: 10s, link: { from: all-servers, to: all-servers }, delay: 150ms, for: 20s }]`;
const rollout = `protocol: raft\nnodes: 3\nclients: { count: 2, rate: 10/s }\nrun: { for: 8s, settle: 1s }
faults: [{ at: 0s, crash: n3, for: forever }, { at: 1s, deploy: [n1, n2], every: 3s, down: 1500ms, for: forever }]`;

it('a clean failover under steady load has no caveat', () => {
  const { caveat } = swept(
    `${raft}\n${writers('10/s')}\nrun: { for: 9s }\nfaults: [{ at: 4s, crash: leader, for: 4s }]`,
  );
  expect(caveat).toBeUndefined();
});

describe('a slow service', () => {
  it.each(['20/m', '5/s'])('is slow for as long as the fault lasts, and silent for one round trip, at %s', (rate) => {
    const { runs, caveat } = swept(`${raft}\n${writers(rate)}\n${slowLinks}`);
    for (const { caveats } of runs) {
      const slow = caveats!.find(({ kind }) => kind === 'slow-service')!;
      expect(slow.lengthUs / 1e6).toBeGreaterThan(13);
      expect(slow.lengthUs / 1e6).toBeLessThan(21);
      expect(slow.partUs! / 1e3).toBeGreaterThan(300);
      expect(slow.partUs! / 1e3).toBeLessThan(400);
    }
    expect(caveat).toMatchObject({ severity: 'note', message: expect.stringContaining('The service was slow for') });
  });

  it('cannot meet a bound on recovery-time silently because the load is light', () => {
    const text = `${raft}\n${writers('20/m')}\n${slowLinks}`;
    expect(swept(text, 'recovery-time: { atMost: 5s }').caveat?.severity).toBe('inconclusive');
    expect(swept(text, 'recovery-time: { atMost: 25s }').caveat?.severity).toBe('note');
  });

  it('is not claimed while only reads are answered', () => {
    const { runs } = swept(`protocol: { use: quorum-replication, read: 1, write: 3, writeBack: false }\nnodes: 3
clients: { count: 2, rate: 5/s, retry: { attempts: 1 }, mix: { read: 3, write: 1 }, ask: [n1] }
run: { for: 12s }\nfaults: [{ at: 1s, crash: n3, for: 10s }]`);
    expect(runs.flatMap(({ caveats = [] }) => caveats.map(({ kind }) => kind))).not.toContain('slow-service');
  });
});

describe('several outages', () => {
  it('add up to what available-time loses', () => {
    for (const { metrics, virtualTimeUs } of swept(rollout).runs) {
      const totalUs = metrics['total-outage']![0]!.value!;
      expect(totalUs).toBeGreaterThan(2 * 1_500_000);
      expect(1 - totalUs / virtualTimeUs).toBeCloseTo(metrics['available-time']![0]!.value!, 6);
      expect(metrics['total-outage.per-fault']!.reduce((sum, { value }) => sum + value!, 0)).toBe(totalUs);
    }
  });

  it('make a bound that only each of them meets inconclusive, unless the scenario measures their sum', () => {
    const bound = 'recovery-time: { atMost: 2500ms }';
    expect(swept(rollout, bound).caveat).toMatchObject({
      severity: 'inconclusive',
      message: expect.stringContaining('2 outages'),
    });
    expect(swept(rollout, `${bound}, total-outage: {}`).caveat?.severity).toBe('note');
  });
});

it('a harmless fault is not blamed silently for the outages of background loss', () => {
  const { caveat } =
    swept(`protocol: primary-backup\nclients: { count: 1, rate: 5/s, timeout: 2s }\nnetwork: { loss: 2% }
run: { for: 26s }\nfaults: [{ at: 8..9s, clock: n3, drift: 0.1%, for: 12s }]`);
  expect(caveat?.message).toMatch(/waited for up to 2\.\d+ s while no fault was active/);
});

describe('rare requests', () => {
  it('get a note, because the service may have been down until the next one', () => {
    const text = `${raft}\n${writers('2/m', 1)}\nrun: { for: 150s }\nfaults: [{ at: 60s, crash: leader, for: 60s }]`;
    expect(swept(text).caveat).toMatchObject({ severity: 'note', message: expect.stringContaining('too rarely') });
  });

  it('are blamed on the writes if reads are frequent', () => {
    const scenarioWith = (mix: string) => `protocol: raft\nclients: { count: 1, rate: 20/s, mix: ${mix} }
run: { for: 12s }\nfaults: [{ at: 2s, crash: follower, for: 4s }]`;
    const bound = 'recovery-time: { atMost: 1s }';
    expect(swept(scenarioWith('{ read: 98, write: 2 }'), bound).caveat?.message).toMatch(
      /wrote too rarely.*'clients.mix'/,
    );
    expect(swept(scenarioWith('{ read: 1, write: 1 }'), bound).caveat).toBeUndefined();
  });

  it('are inconclusive if the late request meets an outage that would break a bound', () => {
    const text = `protocol: quorum-replication\nnodes: 3\nclients: { count: 1, rate: 10/s, phases: { mixed: 3s, idle: 3s } }
run: { for: 9s, settle: 1s }\nfaults: [{ at: 3200ms, crash: all, for: 4300ms }]`;
    expect(swept(text, 'recovery-time: { atMost: 3s }').caveat?.severity).toBe('inconclusive');
  });

  it('get a note if the idle time after a failover is part of the recovery time', () => {
    const text = `${raft}\nclients: { count: 1, rate: 5/s, timeout: 2s, retry: { attempts: 1 }, phases: { mixed: 5s, idle: 10s } }
run: { for: 19s, settle: 1s }\nfaults: [{ at: 4s, pause: leader, for: forever }]`;
    expect(swept(text).caveat?.message).toContain('too rarely');
  });

  it('do not turn one client that is cut off into outages of the service without a word', () => {
    const text = `${raft}\n${writers('10/m', 5)}\nrun: { for: 60s }\nfaults: [{ at: 10s, isolate: c1, for: 40s }]`;
    expect(swept(text).caveat?.message).toContain('Only 1 client waited');
  });
});

it('a recovery that began with an earlier fault says how much of it follows its own fault', () => {
  const { caveat } = swept(`${raft}\n${writers('5/s')}\nrun: { for: 14s }
faults: [{ at: 4s, link: { from: all, to: all }, delay: 100ms, for: 8s }, { at: 9s, crash: leader, for: 4s }]`);
  expect(caveat?.message).toMatch(/earlier fault: [45][.\d]* s lie before/);
});
