import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { hardCase, type Recorded, scenariosOf } from '../core/runner/scenario-of.ts';

const SEEDS = [1, 2, 3];

function leadersOf({ result, trace }: Recorded): readonly unknown[] {
  expect(result.violations).toEqual([]);
  const leaders = trace.filter(({ kind, role }) => kind === 'role' && (role === 'leader' || role === 'primary'));
  return leaders.map(({ node }) => node).filter((node, index, all) => node !== all[index - 1]);
}

describe('Raft', () => {
  const raft = (seed: number, options: string, faults: string, seconds = 3) =>
    hardCase(
      seed,
      'protocol: raft',
      'nodes: 3',
      'clients: 0',
      `options: ${options}`,
      `faults: [${faults}]`,
      `run: { for: ${seconds}s, settle: 0s }`,
      'expect: { eventually: [] }',
    );

  // From 100, NuRaft's target falls to 80, 64, 52, 42, 32, 22, 12 and 2.
  it.each([
    [100, 100, 0],
    [80, 100, 1],
    [50, 100, 4],
    [10, 100, 8],
    [3, 2, 0],
    [2, 3, 1],
    [100, 200, 4],
  ])('a server of priority %i beside one of priority %i lets %i timeouts pass', (own, other, skipped) => {
    const options = `{ n1: { priority: ${own} }, n2: { priority: ${other} }, n3: { witness: true } }`;
    const { trace } = raft(1, options, '{ at: 50ms, crash: n2, for: forever }');
    const timeouts = trace.filter(({ kind, node }) => kind === 'timeout' && node === 'n1');
    const candidacy = trace.find(({ kind, role }) => kind === 'role' && role === 'candidate')!;
    expect(timeouts.filter(({ timeUs }) => timeUs <= candidacy.timeUs)).toHaveLength(skipped + 1);
  });

  it('a leader of the default priority hands over to a server that a deployment has raised above it', () => {
    const options = '{ n2: { priority: 50 }, n3: { priority: 50 } }';
    expect(leadersOf(raft(1, options, '{ at: 1s, deploy: n3, set: { priority: 200 } }', 5))).toEqual(['n1', 'n3']);
  });

  it.each(SEEDS)('the next priority takes over, and hands back (seed %i)', (seed) => {
    const run = raft(seed, '{ n2: { priority: 30 }, n3: { priority: 80 } }', '{ at: 500ms, crash: n1, for: 1s }', 4);
    expect(leadersOf(run)).toEqual(['n1', 'n3', 'n1']);
  });

  it.each(['reconfigure: { transfer: n3 }', 'stop: n1, for: 500ms', 'reconfigure: { remove: n1 }'])(
    'a witness does not lead after %s',
    (fault) => {
      const run = raft(1, '{ n2: { priority: 80 }, n3: { witness: true } }', `{ at: 1s, ${fault} }`);
      expect(leadersOf(run)).not.toContain('n3');
      expect(run.result.marks).not.toContain('transfer-aborted');
    },
  );
});

describe('primary-backup', () => {
  const failover = (seed: number, mode: string, options: string, fault = '') =>
    hardCase(
      seed,
      `protocol: { use: primary-backup, mode: ${mode} }`,
      `options: ${options}`,
      'clients: { count: 1, rate: 10/s, mix: { write: 1 } }',
      `faults: [{ at: 1s, crash: n1, for: 1s }, ${fault}]`,
      'run: { for: 2s, settle: 1s }',
    );
  const N3_BEHIND = '{ at: 500ms, block: { from: n1, to: n3 }, for: 1s }';

  it.each(SEEDS)('the priority decides between equal backups (seed %i)', (seed) => {
    expect(leadersOf(failover(seed, 'synchronous', '{ n2: { priority: 50 } }'))).toEqual(['n1', 'n3']);
    expect(leadersOf(failover(seed, 'synchronous', '{ n3: { priority: 50 } }'))).toEqual(['n1', 'n2']);
  });

  // The two cases are those of features/priority_failover.feature in patroni/patroni.
  it.each([
    ['{ n1: { priority: 1 }, n2: { priority: 0 } }', 2, ['n1']],
    ['{ n2: { priority: 1 }, n3: { priority: 2 } }', 3, ['n1', 'n3']],
  ])("the Patroni preset gives the result of Patroni's acceptance test with %s", (options, nodes, leaders) => {
    for (const seed of SEEDS) {
      const run = hardCase(
        seed,
        'protocol: { preset: patroni }',
        `nodes: ${nodes}`,
        `options: ${options}`,
        'clients: 0',
        'faults: [{ at: 20s, stop: n1, for: 40s }]',
        'run: { for: 60s, settle: 40s }',
        'expect: { eventually: [{ leader: one }] }',
      );
      expect(leadersOf(run)).toEqual(leaders);
    }
  });

  it.each([
    ['from the start', ''],
    ['once it has returned', '{ at: 0s, crash: n3, for: 20s }'],
  ])('Patroni prefers a synchronous standby that it may promote, %s', (_when, absence) => {
    const run = hardCase(
      1,
      'protocol: { preset: patroni, synchronous_mode: on }',
      'options: { n2: { priority: 0 }, n3: { priority: 200 } }',
      'clients: { count: 1, rate: 0.5/s, timeout: 3s }',
      `faults: [{ at: 45s, crash: n1, for: forever }, ${absence}]`,
      'run: { for: 80s, settle: 10s }',
    );
    expect(leadersOf(run)).toEqual(['n1', 'n3']);
  });

  it('a longer log counts for more than a priority', () => {
    expect(leadersOf(failover(1, 'semi-synchronous', '{ n2: { priority: 50 } }', N3_BEHIND))).toEqual(['n1', 'n2']);
  });

  it('the service waits for the old primary if only a backup of priority 0 is up to date', () => {
    const run = failover(1, 'semi-synchronous', '{ n2: { priority: 0 } }', N3_BEHIND);
    expect(leadersOf(run)).toEqual(['n1']);
    expect(run.result.marks).toContain('none-promotable');
  });
});

describe('the report', () => {
  function notesOf(difference: string): readonly string[] {
    const [scenario] = scenariosOf(`scenario: who-led
protocol: raft
nodes: 3
run: { for: 2s, settle: 1s, seeds: 1..2 }
faults: [{ at: 500ms, crash: n1, for: forever }]
${difference}`);
    const sweep = new Sweep(scenario!, { seedsArePartial: false });
    for (const seed of [1, 2]) sweep.add(runSeed(scenario!, seed).result);
    return sweep
      .finish()
      .diagnostics.map(({ message }) => message)
      .filter((message) => message.includes('became the'));
  }

  it('says who led if the nodes differ', () => {
    expect(notesOf('options: { n2: { priority: 0 }, n3: { priority: 80 } }')).toEqual([
      'these nodes became the leader: n1 2 times, n3 2 times',
    ]);
    expect(notesOf('regions: { east: [n1], west: [n2, n3] }')).toHaveLength(1);
  });

  it.each([
    [
      '{ n2: { priority: 0 }, n3: { priority: 30 } }',
      'only witnesses or servers with priority 0 had the latest entries',
    ],
    ['{ n2: { witness: true }, n3: { priority: 0 } }', 'only witnesses or servers with priority 0 were left'],
  ])('says why no server took over with %s', (options, reason) => {
    const [scenario] = scenariosOf(`scenario: no-successor
protocol: raft
nodes: 3
options: ${options}
clients: { count: 1, rate: 20/s, mix: { write: 1 } }
run: { for: 2s, settle: 2s }
faults: [{ at: 600ms, isolate: n3, for: 400ms }, { at: 1s, crash: n1, for: forever }]`);
    expect(JSON.stringify(runSeed(scenario!, 1).result)).toContain(reason);
  });

  it('does not say who led if the nodes are equal', () => {
    expect(notesOf('')).toEqual([]);
  });
});
