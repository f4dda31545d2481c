import { describe, expect, it } from 'vitest';
import { hardCase, type Recorded } from '../../../core/runner/scenario-of.ts';

const CLUSTER = ['nodes: 3', 'options: { n2: { priority: 50 }, n3: { priority: 0 } }'];
const WRITER = 'clients: { count: 1, rate: 20/s, mix: { write: 1 } }';
const ABSENCE = '{ at: 500ms, crash: n3, for: 2s }';

function catchUpSeconds({ result }: Recorded): number {
  expect(result.violations).toEqual([]);
  const absence = result.faults.find(({ verb }) => verb === 'crash')!;
  return (result.metrics['catch-up-time']!.find(({ fault }) => fault === absence.id)!.value ?? Number.NaN) / 1e6;
}

describe.each(['bandwidth', 'fault'])('on a link that is limited by a %s', (kind) => {
  const run = (options: string, rate: string, { clients = WRITER, loss = '0%' } = {}) =>
    hardCase(
      1,
      `protocol: { use: raft, ${options} }`,
      ...CLUSTER,
      clients,
      `network: { loss: ${loss}, ${kind === 'bandwidth' ? `bandwidth: ${rate}` : ''} }`,
      `faults: [${ABSENCE}, ${kind === 'fault' ? `{ at: 0s, link: { from: n1, to: n3 }, rate: ${rate}, for: 6s }` : ''}]`,
      'run: { for: 6s, settle: 1s }',
    );
  const busy = 'clients: { count: 4, rate: 20/s, mix: { write: 1 } }';
  const large = 'snapshotEvery: 10, snapshotSize: 10MB';

  // The follower lacks about 25 KB, which take half a second.
  it.each([false, true])('entries take about the time of one transmission (pipeline: %s)', (pipeline) => {
    expect(catchUpSeconds(run(`pipeline: ${pipeline}`, '50KB/s', { clients: busy }))).toBeLessThan(1);
  });

  it('a snapshot takes one transmission and a round trip for each chunk', () => {
    expect(catchUpSeconds(run(`${large}, snapshotChunk: 500000`, '5MB/s'))).toBeLessThan(2.3);
  });

  it('a chunk that takes longer than an election timeout needs no second snapshot', () => {
    const { trace } = run(`${large}, snapshotChunk: 10000000`, '10MB/s');
    expect(trace.filter(({ name }) => name === 'snapshot-installed')).toHaveLength(1);
  });

  it('lost entries are still repeated', () => {
    expect(catchUpSeconds(run('batch: 16', '30KB/s', { loss: '20%' }))).toBeLessThan(3);
  });
});

it('a heartbeat that overtakes queued entries does not restart the pipeline', () => {
  const { trace } = hardCase(
    1,
    'protocol: { use: raft, pipeline: true }',
    ...CLUSTER,
    'clients: { count: 4, rate: 40/s, mix: { write: 1 } }',
    'network: { latency: 1..20ms }',
    'faults: [{ at: 1s, link: { from: n1, to: n3 }, rate: 5KB/s, for: 300ms, repeatEvery: 500ms }]',
    'run: { for: 3s, settle: 1s }',
  );
  expect(trace.filter(({ name, timeUs }) => name === 'log-mismatch' && timeUs > 1_000_000)).toEqual([]);
});

describe('an installation of 2 s that begins at 2.5 s', () => {
  const run = (fault: string, at = '4s') =>
    hardCase(
      1,
      'protocol: { use: raft, snapshotEvery: 5, snapshotInstall: 2s, trailingEntries: 10 }',
      ...CLUSTER,
      WRITER,
      `faults: [${ABSENCE}, { at: ${at}, ${fault} }]`,
      'run: { for: 5s, settle: 0s }',
      'expect: { eventually: [] }',
    );

  it.each(['reconfigure: { transfer: n2 }', 'crash: [n1, n2], for: forever'])('ends in time despite %s', (fault) => {
    const installed = run(fault).trace.find(({ name }) => name === 'snapshot-installed');
    expect(installed?.timeUs).toBeGreaterThan(4_500_000);
    expect(installed?.timeUs).toBeLessThan(5_000_000);
  });

  it('takes longer on a slow node', () => {
    const installed = run('slow: n3, by: 1.15x', '2s').trace.find(({ name }) => name === 'snapshot-installed');
    expect(installed?.timeUs).toBeGreaterThan(4_800_000);
  });
});

it('a snapshot loop fails `converged` if only the leader has `trailingEntries`', () => {
  const { result } = hardCase(
    1,
    'protocol: { use: raft, snapshotEvery: 5, snapshotInstall: 1s }',
    'nodes: 3',
    'options: { n1: { trailingEntries: 5 }, n2: { priority: 0 }, n3: { priority: 0 } }',
    WRITER,
    `faults: [${ABSENCE}]`,
    'run: { for: 3s, settle: 3s }',
    'expect: { eventually: [{ converged: true, within: 3s }] }',
  );
  expect(result.violations).toMatchObject([{ message: expect.stringContaining('n3 did not catch up') }]);
});
