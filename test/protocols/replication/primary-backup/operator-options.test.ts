import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { sized } from '../../../size.ts';
import { load, median, reaches, runsOf, scenarioOf, violationsOf } from '../../presets/run.ts';

// scenarios/primary-backup has one scenario with bounds for each option. These tests cover the corner cases.

const text = (options: string, faults: string, nodes = 3) =>
  `protocol: { use: primary-backup, ${options} }\nnodes: ${nodes}\nclients: { count: 2, rate: 20/s }
run: { for: 2s, settle: 1s }\nfaults: [${faults}]`;

function primariesOf(scenario: string, seed = 1): readonly (string | null)[] {
  const { trace } = runSeed(scenarioOf(scenario), seed, { record: true }).record!;
  return [...new Set(trace.filter(({ kind, role }) => kind === 'role' && role === 'primary').map(({ node }) => node))];
}

describe('a switchover', () => {
  const transfer = '{ at: 1s, reconfigure: { transfer: n3 } }';

  it.each(['mode: synchronous', 'mode: semi-synchronous, lease: 50ms', 'mode: asynchronous, watch: true'])(
    'promotes the chosen backup: %s',
    (options) => expect(primariesOf(text(options, transfer))).toEqual(['n1', 'n3']),
  );

  it('is given up if the successor cannot catch up, and service resumes', () => {
    const faults = `{ at: 900ms, block: { from: n1, to: n3 }, for: forever }, ${transfer}`;
    expect(primariesOf(text('mode: asynchronous', faults))).toEqual(['n1']);
    expect(median(runsOf(text('mode: asynchronous', faults), 1), 'longest-outage')).toBeLessThan(400_000);
  });

  it('is the only reconfiguration', () => {
    expect(load(text('', '{ at: 1s, reconfigure: { remove: n3 } }')).problems).toMatchObject([
      { message: "primary-backup does not support 'remove'", expected: 'transfer' },
    ]);
  });
});

it('the maximum lag survives a restart of the view service', () => {
  const faults =
    '{ at: 200ms, block: { from: n1, to: n2 }, for: 1s }, { at: 1s, crash: n1 }, { at: 1s, restart: view1 }';
  expect(primariesOf(text('mode: asynchronous, maxLag: 5', faults, 2))).toEqual(['n1']);
  expect(primariesOf(text('mode: asynchronous, maxLag: 500', faults, 2))).toEqual(['n1', 'n2']);
});

it('a witness is never promoted, even in an unclean election', () => {
  const faults = '{ at: 500ms, crash: [n1, n2], for: 1s }';
  expect(primariesOf(text('witnesses: 3, uncleanElection: true', faults, 5))).not.toContainEqual(
    expect.stringMatching(/n[345]/),
  );
});

describe('a spare', () => {
  const stallAfter = (target: string) =>
    runsOf(text('backups: 1, spareRole: true', `{ at: 1s, crash: ${target}, for: 500ms }`), 4).map(
      ({ metrics }) => metrics.unavailability![0]!.value! > 70_000,
    );

  it('is a target of its own', () => {
    expect(stallAfter('backup')).toEqual([true, true, true, true]);
    expect(stallAfter('spare')).toEqual([false, false, false, false]);
  });

  it('need not catch up for redundancy to be restored', () => {
    const runs = runsOf(text('backups: 1', '{ at: 1s, crash: primary, for: 500ms }'), 1);
    expect(median(runs, 'redundancy-time')).toBe(500_000);
  });
});

it('all options together keep the guarantees under random faults and switchovers', () => {
  const options = 'witnesses: 1, maxLag: 3, minReplicas: 1, spareRole: true, dropDisconnected: true, backups: 2';
  const transfers = ['n2', 'n3', 'n1', 'n4'].map(
    (node, index) => `{ at: ${400 * (index + 1)}ms, reconfigure: { transfer: ${node} }, once: true }`,
  );
  const runs = runsOf(
    `${text(options, `${transfers}, { at: 0..2s, kill: any, for: 300ms }`, 5)}\nnemesis: hostile`,
    sized(8, 500),
  );
  expect(violationsOf(runs)).toEqual([]);
  expect(reaches(runs, 'primary-replaced')).toBe(true);
});
