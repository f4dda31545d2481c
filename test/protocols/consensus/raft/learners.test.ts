import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import type { TraceRow } from '../../../../src/core/runner/scenario-result.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import { hardCase, type Recorded, scenariosOf } from '../../../core/runner/scenario-of.ts';

/** Three members, and the learner n4 from 500 ms. */
const withLearner = (...faults: readonly string[]) =>
  hardCase(
    1,
    'protocol: { use: raft, snapshotEvery: 10, preVote: false }',
    'nodes: 3',
    'clients: { count: 1, rate: 20/s }',
    'run: { for: 3s, settle: 500ms }',
    `faults: [{ at: 500ms, reconfigure: { addLearner: n4 } }, ${faults.join(', ')}]`,
  );
const rowsAfter = (trace: readonly TraceRow[], timeUs: number, kind: string, node?: string) =>
  trace.filter((row) => row.timeUs > timeUs && row.kind === kind && (node === undefined || row.node === node));

describe('a learner', () => {
  it('keeps receiving the log after every server has restarted from a snapshot', () => {
    const { result, trace } = withLearner('{ at: 1800ms, restart: [n1, n2, n3, n4] }');
    expect(result.violations).toEqual([]);
    expect(rowsAfter(trace, 2_500_000, 'apply', 'n4')).not.toEqual([]);
  });

  it('is not needed for a quorum, and starts no election when it is cut off', () => {
    const { trace } = withLearner('{ at: 1s, isolate: n4, for: 2s }', '{ at: 1s, crash: n1, for: forever }');
    expect(rowsAfter(trace, 2_000_000, 'ok').some(({ timeUs }) => timeUs < 3_000_000)).toBe(true);
    expect(rowsAfter(trace, 0, 'vote', 'n4')).toEqual([]);
  });

  it('does not complete a quorum', () => {
    const { trace } = withLearner('{ at: 1s, crash: [n1, n2], for: forever }');
    expect(rowsAfter(trace, 1_100_000, 'commit')).toEqual([]);
  });

  it('is promoted only once it has caught up', () => {
    const { result, trace } = withLearner(
      '{ at: 1s, pause: n4, for: 1s }',
      '{ at: 1200ms, reconfigure: { promote: n4 } }',
    );
    expect(result.violations).toEqual([]);
    const promotion = rowsAfter(trace, 0, 'configuration').find(({ learners }) => learners === undefined);
    expect(promotion).toMatchObject({ members: ['n1', 'n2', 'n3', 'n4'] });
    expect(promotion!.timeUs).toBeGreaterThan(2_000_000);
  });

  const CRASH = '{ at: 1s, crash: n4, for: 500ms }';
  const catchUpOf = ({ result }: Recorded) => result.metrics['catch-up-time']![0]!.value;

  it('counts for the catch-up time', () => {
    expect(catchUpOf(withLearner(CRASH))).toBeGreaterThan(0);
  });

  it('is no longer awaited once it has been removed', () => {
    const run = withLearner(CRASH, '{ at: 1400ms, isolate: n4, for: 1s }', '{ at: 2s, reconfigure: { remove: n4 } }');
    expect(catchUpOf(run)).not.toBeNull();
  });

  it('receives nothing after its removal', () => {
    const { result, trace } = withLearner('{ at: 1s, reconfigure: { remove: n4 } }');
    expect([result.violations, rowsAfter(trace, 1_200_000, 'append', 'n4')]).toEqual([[], []]);
  });

  it.each([
    ['raft', 'promote', "'n9' is not a learner"],
    ['hash-ring', 'addLearner', "does not support 'addLearner'"],
  ])('is checked when %s is asked to %s', (protocol, key, message) => {
    const text = `scenario: s\nprotocol: ${protocol}\nfaults: [{ at: 1s, reconfigure: { ${key}: n9 } }]`;
    expect(() => scenariosOf(text)).toThrow(message);
  });
});

describe('a learner whose snapshots are always out of date', () => {
  function sweepOf(install: string, eventually: string) {
    const [scenario] = scenariosOf(`scenario: learner-loop
protocol: { use: raft, snapshotEvery: 10, trailingEntries: 0, snapshotSize: 1MB, snapshotChunk: 1000000, snapshotInstall: ${install} }
nodes: 3
clients: { count: 1, rate: 20/s, mix: { write: 1 } }
run: { for: 3s, settle: 3s, seeds: 1 }
faults: [{ at: 500ms, reconfigure: { addLearner: n4 } }, { at: 1s, crash: n4, for: 1500ms }]
expect: { eventually: [${eventually}] }`);
    const sweep = new Sweep(scenario!, { seedsArePartial: false });
    sweep.add(runSeed(scenario!, 1).result);
    return sweep.finish();
  }

  it('has not converged', () => {
    expect(sweepOf('1s', '{ converged: true, within: 2s }').verdict).toBe('fail');
    expect(sweepOf('1ms', '{ converged: true, within: 2s }').verdict).toBe('pass');
  });

  it('passes without a written limit, because it catches up in the extra time', () => {
    const { verdict, expectations } = sweepOf('1s', 'progress');
    expect(verdict).toBe('pass');
    expect(expectations.find(({ name }) => name === 'converged')).toMatchObject({ verdict: 'pass' });
  });
});
