import { describe, expect, it } from 'vitest';
import { faults } from '../../../src/core/faults/registry.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunViolation } from '../../../src/core/runner/scenario-result.ts';
import { resultOfSeed } from '../../../src/core/runner/sweep/sweep.ts';
import { notationOf } from '../../../src/report/counterexample/notation.ts';
import { diagnose } from '../../../src/report/diagnosis/index.ts';
import { violationBlocks } from '../../../src/report/failure.ts';
import { defaultReport, plainPainter } from '../../../src/report/index.ts';
import { scenarioOf, seedOf } from '../../../src/tools/lessons/witness.ts';
import { sized } from '../../size.ts';
import { Facts } from './facts.ts';
import { CLAIMS, checkReport } from './false-figures.ts';
import { generatedScenario } from './generated.ts';

function ran(text: string) {
  const scenario = scenarioOf(text);
  const { result, record } = runSeed(scenario, seedOf(scenario), { record: true });
  const trace = record!.trace.filter(({ timeUs }) => timeUs <= scenario.run.forUs + scenario.run.settleUs);
  const results = [resultOfSeed(scenario, result)];
  const layout = { painter: plainPainter, columns: 200 };
  const report = defaultReport(results, layout);
  // Only the verbose report of a pass describes an outage of the whole service.
  const verbose = defaultReport(results, { ...layout, verbose: true });
  const diagram = (violation: RunViolation, needed = result.faults.slice(0, 0)) => {
    const diagnosis = diagnose(trace, violation, needed, scenario.protocol.leaderRole, notationOf(scenario));
    return violationBlocks(violation, { ...diagnosis, decisive: null }, plainPainter, 200)
      .flat()
      .join('\n');
  };
  const facts = new Facts(trace, scenario);
  const outages = checkReport(verbose, facts).filter(({ claim }) => claim === 'outage');
  return { result, report, facts, diagram, statements: [...checkReport(report, facts), ...outages] };
}

describe('the default report', () => {
  it('agrees with the trace in generated scenarios', () => {
    const statements = Array.from({ length: sized(70, 350) }, (_, index) =>
      ran(generatedScenario(index)).statements.map((statement) => ({ ...statement, index })),
    ).flat();
    expect(statements.filter(({ isTrue }) => !isTrue).map(({ index, text }) => `${index}: ${text}`)).toEqual([]);
    // A sentence that is reworded must not escape its check.
    expect(new Set(statements.map(({ claim }) => claim))).toEqual(new Set(CLAIMS));
  }, 600_000);

  it('says that the chart of responses leaves out aborts', () => {
    // A failing report keeps its chart, however long it is.
    const { report } = ran(`
      scenario: lost-participant
      protocol: two-phase-commit
      clients: { count: 3, rate: 5/s }
      run: { for: 5s, seed: 3 }
      faults: [{ at: 1s, crash: { any: 1, of: participant }, for: 3s }]
      expect: { metrics: { abort-rate: { atMost: 1% } } }`);
    expect(report).toContain('aborts are not drawn');
  });

  it('names the operation for which a client waited while its others succeeded', () => {
    const { report, statements, facts } = ran(`
      scenario: slow-participant
      protocol: { use: two-phase-commit, voteTimeout: 1500ms }
      nodes: 4
      clients: { count: 3, rate: 2/s }
      run: { for: 20s, seed: 3 }
      faults: [{ at: 0s, link: { from: { any: 1, of: participant }, to: coordinator }, delay: 200..600ms, for: 20s }]`);
    expect(report).toContain('for 5.52 s starting at 3.15 s, no read of c1 succeeded within 1 s');
    expect(statements).toContainEqual(expect.objectContaining({ claim: 'clientOutage', isTrue: true }));
    expect(checkReport(report.replace('no read', 'no transfer'), facts)).toContainEqual(
      expect.objectContaining({ claim: 'clientOutage', isTrue: false }),
    );
  });

  it('lets replicas catch up although a failover has discarded committed entries', () => {
    const { report } = ran(`
      scenario: rejoin
      protocol: { use: primary-backup, mode: asynchronous, demoteAfter: 900ms }
      nodes: 2
      clients: { count: 2, rate: 10/s, until: settle }
      run: { for: 4s, settle: 2s, seed: 1 }
      faults: [{ at: 1s..2s, isolate: primary, for: 1500ms }]`);
    expect(report).toMatch(/lost-writes [1-9]/);
    expect(report).toMatch(/catch-up-time\D+\d\d\.\d ms/);
  });
});

describe('a diagram', () => {
  const conflict = (atUs: number, message: string, nodes: readonly string[]): RunViolation => ({
    kind: 'safety',
    property: 'test',
    expected: false,
    message,
    atUs,
    nodes,
    status: { n1: {}, n2: {}, n3: {}, n4: {}, n5: {} },
  });

  it('shows the lost disk that makes Paxos choose two values', () => {
    const { result, diagram } = ran(`
      scenario: disk-loss
      protocol: paxos
      run: { for: 3s, seed: 4 }
      faults:
        - { at: 0s, partition: [[n1, n3, n4], [n2, n5]], for: 2s }
        - { at: 1s, restore: n3, for: 500ms }
        - { at: 2s, partition: [[n1, n4], [n2, n3, n5]] }
      expect: { always: [agreement] }`);
    expect(diagram(result.violations[0]!)).toMatch(/n3 loses its disk.*n3 restarts \(with an empty disk/s);
  });

  it('has a column for each node that the violation names, and the last role of each side', () => {
    const { facts, diagram } = ran('{ scenario: a, protocol: raft, clients: 0, run: { for: 1s, seed: 1 } }');
    const leader = facts.last(facts.trace.length, 'role', { role: 'leader' })!.node!;
    const { timeUs, node } = facts.last(facts.trace.length, 'deliver', { from: leader })!;
    const text = diagram(conflict(timeUs, 'n1, n2, n3, n4 and n5 disagree.', [leader, node!]));
    expect(text).toMatch(/^ +n1 +n2 +n3 +n4 +n5$/m);
    expect(text).toContain(`${leader} becomes leader of term`);
  });

  const rows: Readonly<Record<string, readonly [fault: string, row: string]>> = {
    crash: ['crash: n1', 'n1 crashes'],
    restart: ['restart: n1', 'n1 restarts'],
    kill: ['kill: n1', 'n1 is killed'],
    stop: ['stop: leader', ' stops'],
    pause: ['pause: n1', 'n1 pauses'],
    restore: ['restore: n1', 'n1 loses its disk'],
    backup: ['backup: n1', 'backup of n1'],
    partition: ['partition: [[n1], [n2, n3]]', 'partition n1 | n2 n3'],
    isolate: ['isolate: n1', 'isolation of n1'],
    block: ['block: { from: n1, to: n2 }', 'block from n1 to n2'],
    link: ['link: { from: n1, to: n2 }, delay: 5ms', 'degraded link from n1 to n2'],
    clock: ['clock: n1, jump: 1s', 'clock fault of n1'],
    slow: ['slow: n1, by: 10x', 'slowness of n1'],
    heal: ['heal: all', 'healing of all faults'],
    byzantine: ['byzantine: n1, silent: true', 'Byzantine behaviour of n1'],
    deploy: ['deploy: n1, set: { heartbeat: 20ms }', 'deployment of n1'],
    flood: ['flood: n1, rate: 50/s', 'flood of n1'],
    reconfigure: ['reconfigure: { add: n4 }', 'reconfiguration of n4'],
    message: ['when: { send: RequestVote }, message: drop', 'drop of RequestVote'],
    disk: ['disk: n1, stall: true', 'disk fault of n1'],
  };

  // Only a native program can run a command.
  it.each(faults.map(({ verb }) => verb).filter((verb) => verb !== 'exec'))('has a row for the fault %s', (verb) => {
    const [fault, row] = rows[verb]!;
    const entry = fault.startsWith('when') ? fault : `at: 500ms, ${fault}`;
    const { result, diagram } = ran(
      `{ scenario: a, protocol: raft, nodes: 3, run: { for: 1s, settle: 0, seed: 1 }, faults: [{ ${entry} }], expect: { always: all } }`,
    );
    expect(diagram(conflict(900_000, 'something is wrong.', []), [...result.faults])).toContain(row);
  });
});
