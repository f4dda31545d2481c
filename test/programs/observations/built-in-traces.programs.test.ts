import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { fieldsOf, isKind } from '../../../src/programs/shared/observations/kinds.ts';
import { reportedSafety } from '../../../src/programs/shared/observations/properties.ts';
import { project, scenarioOf, simulate } from '../async/simulate.ts';
import { isSupported } from '../native/scenarios.ts';
import { reporting, type Step, violated } from './scripted.ts';

/** Translates a row of a built-in protocol's trace to what a program would report. */
function stepsOf(row: TraceRow): readonly Step[] {
  const { kind, node } = row;
  const message = row.message as Readonly<Record<string, unknown>> | undefined;
  if (kind === 'send' && message?.type === 'Vote')
    return [[node!, 'transaction:voted', { transaction: message.transaction, vote: message.vote }]];
  if (!isKind(kind) || ['mark', 'suspect'].includes(kind)) return [];
  const all: Readonly<Record<string, unknown>> = {
    ...row,
    participants: [],
    command: `${row.session}/${row.sequence}`,
  };
  return [[node!, kind, Object.fromEntries([...fieldsOf(kind).keys()].map((name) => [name, all[name]]))]];
}

describe.runIf(isSupported)("a built-in protocol's observations in the events file", () => {
  const MOST_SEEDS = 300;
  const restarts = { crash: 'any', every: '100ms', for: '1..10ms' };
  const partitions = { partition: 'random', every: '200ms', for: '300..600ms', max: 1 };
  const clients = { count: 2, rate: '3/s' };

  it.each([
    ['raft', 'quorum-too-small', 'state-machine-safety', { clients, nemesis: [partitions] }],
    ['paxos', 'own-value-always', 'agreement', { network: { latency: '1..80ms', loss: '20%' } }],
    ['paxos', 'own-value-always', 'proposal-is-safe', { network: { latency: '1..80ms', loss: '20%' } }],
    ['paxos', 'ballot-without-node', 'one-vote', { network: { latency: '1..80ms' } }],
    ['paxos', 'accept-unchecked', 'promise-kept', { network: { latency: '1..80ms' }, nemesis: [restarts] }],
    ['two-phase-commit', 'aborts-on-reordered-votes', 'ac3-abort-validity', { clients }],
    ['two-phase-commit', 'aborts-alone-after-yes', 'ac1-agreement', { clients, network: { loss: '20%' } }],
  ])('give the verdicts of %s, with and without %s, on %s', async (use, bug, property, fields) => {
    const only = { always: [property], eventually: [] };
    const usual = { protocol: { use }, nodes: 3, disk: { sync: '0s' }, run: { for: '2s', settle: '500ms' }, ...fields };
    const faulty = await scenarioOf(project({}), { ...usual, bug, expect: only });
    const seeds = Array.from({ length: MOST_SEEDS }, (_, index) => index + 1);
    const seed = seeds.find((each) => runSeed(faulty, each).result.verdict === 'fail');
    const nodes = faulty.nodes.length;
    const renamed = (name: string) => `n${faulty.nodes.findIndex((node) => node.name === name) + 1}`;
    const stepsIn = (trace: readonly TraceRow[]) =>
      trace.flatMap(stepsOf).map(([node, ...rest]): Step => [renamed(node), ...rest]);
    const again = await reporting(stepsIn(simulate(faulty, seed).trace), { nodes, expect: only });
    expect(violated(again), again.violations[0]?.message).toEqual([property]);

    const correct = simulate(await scenarioOf(project({}), { ...usual, expect: only }), seed);
    const common = reportedSafety.filter(({ name }) => faulty.protocol.properties.some((own) => own.name === name));
    const usable = common.filter(({ name, isOnlyIfListed }) => !isOnlyIfListed || name === property);
    const all = { always: usable.map(({ name }) => name), eventually: [] };
    const passed = await reporting(stepsIn(correct.trace), { nodes, expect: all });
    expect([violated(correct.result), violated(passed)]).toEqual([[], []]);
    expect(passed.examined![property]!.events).toBeGreaterThan(0);
  });
});

describe.runIf(isSupported)("a built-in detector's suspicions in the events file", () => {
  const METRICS = [
    'detection-time',
    'detection-time.last',
    'mistake-rate',
    'mistake-duration',
    'mistake-recurrence',
    'query-accuracy',
  ];
  /** A shell needs some virtual time for each step. The long period makes that delay small in comparison. */
  const TOLERANCE = 0.01;
  const protocol = { use: 'heartbeat', period: '20m', shift: '10m' };
  const faults = [
    { at: '35m', isolate: 'n1', for: '20m' },
    { at: '75m', isolate: 'n1', for: '40m' },
    { at: '195m', crash: 'n3', for: 'forever' },
  ];
  const samplesOf = ({ metrics }: RunResult, name: string) =>
    metrics[name]!.map(({ value }) => value ?? Number.MAX_VALUE).sort((a, b) => a - b);

  it.each([
    [[], '30m', {}],
    [['strong-completeness'], '5m', {}],
    [['eventual-strong-accuracy'], '30m', { bug: 'timeout-too-short' }],
  ])('give the same metrics, and violate %j', async (expected, within, bug) => {
    const eventually = ['strong-completeness', 'eventual-strong-accuracy'].map((name) => ({ [name]: true, within }));
    const run = { for: '199m', settle: '60m' };
    const fields = { nodes: 3, network: { latency: '2..4m' }, faults, run, expect: { eventually } };
    const { result, trace } = simulate(await scenarioOf(project({}), { protocol, ...fields, ...bug }));
    const steps = trace
      .filter(({ kind }) => kind === 'suspect' || kind === 'trust')
      .map(({ node, kind, suspect, trusted, timeUs }): Step => [node!, kind, { suspect, trusted }, timeUs / 1e6]);
    const again = await reporting(steps, fields);
    expect([violated(result), violated(again)]).toEqual([expected, expected]);
    for (const name of METRICS) {
      const [own, reported] = [samplesOf(result, name), samplesOf(again, name)];
      expect(own.length, name).toBeGreaterThan(0);
      expect(reported, name).toHaveLength(own.length);
      for (const [index, value] of own.entries())
        expect(Math.abs(reported[index]! - value), name).toBeLessThanOrEqual(value * TOLERANCE);
    }
  });
});
