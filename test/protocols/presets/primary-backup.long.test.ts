import { describe, expect, it } from 'vitest';
import { median, reaches, runsOf, violationsOf } from './run.ts';

const runs = (options: string, faults: string, members = 1, seeds = 3) =>
  runsOf(
    `protocol: { use: primary-backup, ${options} }\nnodes: { replica: 3, view-service: ${members} }\nclients: { rate: 20/s }
run: { for: 5s, settle: 2s }\nfaults: [${faults}]`,
    seeds,
  );
const outageMs = (...args: Parameters<typeof runs>) => median(runs(...args), 'longest-outage') / 1000;

describe('demoteAfter', () => {
  const fault = '{ at: 1s, pause: view-service, for: 2s }';

  it('stops the primary until the view service is back', () => {
    expect(outageMs('demoteAfter: 80ms', fault)).toBeGreaterThan(1800);
    expect(outageMs('demoteAfter: 80ms', fault)).toBeLessThan(2400);
    expect(outageMs('', fault)).toBeLessThan(200);
  });

  it('limits what an asynchronous primary loses while it is cut off with its clients', () => {
    const cut = '{ at: 1s, partition: [[n1], [n2, n3, view1]], for: 2s }';
    const lost = (options: string) => median(runs(`mode: asynchronous, ${options}`, cut), 'lost-writes');
    expect(lost('demoteAfter: 80ms') * 5).toBeLessThan(lost(''));
  });
});

describe('a replicated view service', () => {
  it.each(['view1', 'view2', 'view3'])('replaces the primary without %s', (member) => {
    const all = runs('', `{ at: 1s, crash: [primary, ${member}], for: forever }`, 3);
    expect(violationsOf(all)).toEqual([]);
    expect(median(all, 'failover-time')).toBeLessThan(800_000);
  });

  it('neither replaces nor renews the primary without a majority', () => {
    const twoDown = '{ at: 1s, crash: [view1, view2], for: 3s }';
    expect(outageMs('', `${twoDown}, { at: 1100ms, crash: primary }`, 3)).toBeGreaterThan(2800);
    expect(outageMs('demoteAfter: 80ms', twoDown, 3)).toBeGreaterThan(2800);
  });

  it.each(['lease: 60ms, watch: true', 'mode: semi-synchronous, minInSync: 2, demoteAfter: 90ms'])(
    'stays safe under random faults with %s',
    (options) => {
      const text = `protocol: { use: primary-backup, viewElectionTimeout: 30..60ms, ${options} }
nodes: { replica: 3, view-service: 3 }\nclients: { rate: 20/s }\ndisk: { sync: 1..5ms }\nnetwork: { loss: 1%, duplicate: 2% }\nrun: { for: 4s }
nemesis:
  - { crash: { any: 1, of: view-service }, torn: true, every: 300ms, for: 0..300ms }
  - { isolate: { any: 1, of: view-service }, every: 400ms, for: 50..400ms }
  - { pause: { any: 1, of: view-service }, every: 600ms, for: 50..400ms }
  - { isolate: primary, every: 500ms, for: 100..400ms }`;
      const all = runsOf(text, 6);
      expect(violationsOf(all)).toEqual([]);
      expect(reaches(all, 'primary-replaced')).toBe(true);
    },
  );
});

describe('when the primary fails after its backups have left the view', () => {
  const faults = '{ at: 1s, crash: [n2, n3], for: 1500ms }, { at: 2s, crash: n1, for: 2s }';

  it('service waits for the primary by default', () => {
    expect(outageMs('', faults)).toBeGreaterThan(1900);
    expect(median(runs('', faults), 'lost-writes')).toBe(0);
  });

  it('uncleanElection resumes earlier and loses acknowledged writes', () => {
    expect(outageMs('uncleanElection: true', faults)).toBeLessThan(1000);
    expect(median(runs('uncleanElection: true', faults), 'lost-writes')).toBeGreaterThan(0);
  });

  it('minInSync keeps the primary from acknowledging those writes', () => {
    const all = runs('uncleanElection: true, minInSync: 2', faults);
    expect(reaches(all, 'too-few-in-sync') && reaches(all, 'unclean-election')).toBe(true);
    expect(median(all, 'lost-writes')).toBe(0);
  });
});

it('loses nothing in asynchronous mode if the primary stops gracefully', () => {
  const lost = (fault: string) =>
    runs(
      'mode: asynchronous',
      `{ at: 1s, link: { from: n1, to: [n2, n3] }, delay: 200ms }, { at: 2s, ${fault}: primary }`,
    ).map((run) => median([run], 'lost-writes'));
  expect(lost('stop')).toEqual([0, 0, 0]);
  expect(Math.max(...lost('kill'))).toBeGreaterThan(0);
});
