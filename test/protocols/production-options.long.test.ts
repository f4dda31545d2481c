// `hunt` leaves the options of 0.9.0 at their defaults, so that stored hunts keep their scenarios. These tests draw them.
import { afterAll, describe, expect, it } from 'vitest';
import { Draws } from '../../src/core/sim/random/draws.ts';
import { randomStream } from '../../src/core/sim/random/random.ts';
import { library } from '../api/built.ts';
import { sized } from '../size.ts';

const CONFIGURATIONS = sized(1, 20);
const SEEDS = sized(10, 100);

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

const sourceOf = (fields: object) => ({ file: 'a.yaml', text: JSON.stringify({ scenario: 'a', ...fields }) });
const networkOf = (draws: Draws) => (draws.chance(0.5) ? { bandwidth: draws.pick(['10MB/s', '125MB/s']) } : {});

/** A cluster may stop for good if only a node that never leads has the latest entries. */
const expectOf = (neverLeads: boolean) => (neverLeads ? { eventually: [] } : {});

function raft(draws: Draws): object {
  const snapshots = {
    snapshotEvery: draws.pick([2, 10, 40]),
    ...(draws.chance(0.6) && { snapshotSize: draws.pick(['10KB', '200KB']), snapshotChunk: 50_000 }),
    ...(draws.chance(0.6) && { snapshotInstall: draws.pick(['5ms', '100ms']) }),
    ...(draws.chance(0.6) && { trailingEntries: draws.pick([0, 5, 100]) }),
  };
  const hasSnapshots = draws.chance(0.75);
  const third = draws.pick([{}, { priority: 80 }, { priority: 0 }, { witness: true }]);
  return {
    protocol: { use: 'raft', heartbeatsWaitForDisk: draws.chance(0.5), ...(hasSnapshots && snapshots) },
    options: { n2: { priority: draws.pick([100, 80, 50]) }, n3: third },
    // With a limited log, a follower is sure to catch up only after the writes have stopped.
    ...(hasSnapshots && snapshots.trailingEntries !== undefined && { clients: { until: 'settle' } }),
    network: networkOf(draws),
    expect: expectOf(third.priority === 0 || third.witness === true),
  };
}

function primaryBackup(draws: Draws): object {
  const priority = () => ({ priority: draws.pick([100, 50, 10, 0]) });
  const [n2, n3] = [priority(), priority()];
  return {
    protocol: { use: 'primary-backup', heartbeatsWaitForDisk: draws.chance(0.5) },
    options: { n1: { priority: draws.pick([100, 50]) }, n2, n3 },
    network: networkOf(draws),
    expect: expectOf(n2.priority === 0 || n3.priority === 0),
  };
}

function twoPhaseCommit(draws: Draws): object {
  return {
    protocol: { use: 'two-phase-commit', decisionRetries: draws.pick([0, 1, 2, 10]) },
    network: networkOf(draws),
    // A coordinator that gives up may block its participants.
    expect: { eventually: [] },
  };
}

describe.each([
  ['raft', raft],
  ['primary-backup', primaryBackup],
  ['two-phase-commit', twoPhaseCommit],
])('%s', (name, draw) => {
  const configurations = Array.from({ length: CONFIGURATIONS }, (_, index) => ({
    index,
    fields: draw(new Draws(randomStream(name, `options ${index}`))),
  }));

  it.each(configurations)('passes a hunt with drawn options (configuration %#)', async ({ index, fields }) => {
    const { seeds, verdict, text } = await library.hunt(sourceOf(fields), {
      pool,
      name: `options ${index}`,
      seeds: SEEDS,
    });
    expect(verdict, `${JSON.stringify(fields)}\n${text}`).toBe('pass');
    expect(seeds).toMatchObject({ run: SEEDS, failed: 0 });
  });
});
