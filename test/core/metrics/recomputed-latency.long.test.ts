// Recomputes every statistic of the latency from the operations in a trace, by the manual's rules and with none of the
// code in src/metrics.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { directoryWith, splitbrain } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

const SEEDS = sized(4, 40);
const FOR_US = 4_000_000;
const TIMEOUT_US = 100_000;
const REGIONS: Readonly<Record<string, string>> = { c1: 'east', c2: 'east', c3: 'west' };

/** The checks are off, because the history of two-phase commit under this nemesis takes seconds to check. */
const textOf = (protocol: string) => `scenario: recomputed
protocol: ${protocol}
regions: { east: [c1, c2], west: [c3] }
network: { between: 2..4ms }
clients: { count: 3, rate: 40/s, timeout: 100ms, retry: { attempts: 3 } }
nemesis: hostile
run: { for: 4s, settle: 2s, seeds: 1..${SEEDS} }
expect: { always: [], eventually: [], metrics: { operation-latency.west.p99: {} } }`;

interface Operation {
  readonly client: string;
  readonly f: string;
  readonly fromUs: number;
  untilUs: number;
  outcome: string;
  isUseful: boolean;
}

function operationsOf(protocol: string, seed: number) {
  const { result, record } = runSeed(scenariosOf(textOf(protocol))[0]!, seed, { record: true });
  const endUs = result.virtualTimeUs;
  const operations = new Map<string, Operation>();
  for (const row of record!.trace.filter(({ timeUs }) => timeUs <= endUs)) {
    const key = `${row.process} ${row.sequence}`;
    if (row.kind === 'invoke') {
      const fields = { client: row.node!, f: String(row.f), fromUs: row.timeUs };
      operations.set(key, { ...fields, untilUs: endUs, outcome: 'open', isUseful: false });
    } else if (['ok', 'fail', 'info'].includes(row.kind)) {
      const operation = operations.get(key)!;
      const isRefusal = row.kind === 'fail' && (operation.f === 'cas' || row.refused === true);
      Object.assign(operation, { untilUs: row.timeUs, outcome: row.kind, isUseful: row.kind === 'ok' || isRefusal });
    }
  }
  const faults = result.faults.map(({ startUs, endUs: untilUs }) => ({ fromUs: startUs, untilUs: untilUs ?? endUs }));
  return { operations: [...operations.values()], faults };
}

const isAnswered = ({ outcome }: Operation) => outcome === 'ok' || outcome === 'fail';

function latencyOf(operation: Operation, all: readonly Operation[]): number {
  if (operation.outcome === 'ok') return operation.untilUs - operation.fromUs;
  const later = all.slice(all.indexOf(operation)).filter(({ client }) => client === operation.client);
  const series = later.some(isAnswered) ? later.slice(0, later.findIndex(isAnswered)) : later;
  return Math.max(TIMEOUT_US, ...series.map(({ untilUs }) => untilUs - operation.fromUs));
}

/** Returns the names of the parts and the latency of each operation in one seed. */
function samplesOf(protocol: string, seed: number): readonly (readonly [string, number])[] {
  const { operations, faults } = operationsOf(protocol, seed);
  const firstFaultUs = faults[0]?.fromUs ?? FOR_US;
  const startUs = Math.min(
    firstFaultUs,
    ...operations.filter(({ isUseful }) => isUseful).map(({ untilUs }) => untilUs),
  );
  const healedUs = Math.min(FOR_US, Math.max(startUs, ...faults.map(({ untilUs }) => untilUs)));
  const periods = [
    [startUs, firstFaultUs],
    [(healedUs + FOR_US) / 2, FOR_US],
  ] as const;
  const withResponses = (count: number) =>
    periods.find(
      ([from, until]) =>
        operations.filter((each) => isAnswered(each) && each.untilUs >= from && each.untilUs < until).length >= count,
    );
  const [calmFromUs, calmUntilUs] = withResponses(20) ?? withResponses(5) ?? [0, 0];
  return operations
    .filter(({ fromUs, outcome }) => fromUs >= startUs && fromUs < FOR_US && outcome !== 'fail')
    .flatMap((operation) => {
      const { f, client, fromUs } = operation;
      const latencyUs = latencyOf(operation, operations);
      const isInFault = faults.some(
        (fault) => fault.fromUs < fault.untilUs && fault.fromUs < fromUs + latencyUs && fromUs < fault.untilUs,
      );
      const phase = isInFault
        ? ['.during-fault']
        : calmFromUs <= fromUs && fromUs < calmUntilUs
          ? ['.without-faults']
          : [];
      return ['', `.${f}`, `.${REGIONS[client]}`, ...phase].map(
        (part) => [`operation-latency${part}`, latencyUs] as const,
      );
    });
}

function statisticsOf(valuesUs: readonly number[]) {
  const sorted = valuesUs.map((value) => value / 1000).sort((a, b) => a - b);
  const rank = (percent: number) => sorted[Math.ceil((percent * sorted.length) / 100) - 1];
  const mean = expect.closeTo(sorted.reduce((sum, value) => sum + value) / sorted.length, 2);
  return {
    unit: 'ms',
    count: sorted.length,
    censored: 0,
    min: sorted[0],
    mean,
    p50: rank(50),
    p90: rank(90),
    p99: rank(99),
    max: sorted.at(-1),
  };
}

// Single-decree Paxos and the heartbeat detector have no clients, and therefore no latency.
describe.each(['multi-paxos', 'raft', 'two-phase-commit', 'primary-backup'])('%s under a nemesis', (protocol) => {
  let directory: string;
  beforeEach(() => {
    directory = directoryWith({ 'a.yaml': textOf(protocol) });
  });
  const reportOf = (command: string, file: string) => {
    splitbrain([...command.split(' '), '--reporter', `json=${file}`], { directory });
    return JSON.parse(readFileSync(join(directory, file), 'utf8')).scenarios[0];
  };

  it('reports the statistics that its operations give, for every part', () => {
    const samples = Array.from({ length: SEEDS }, (_, index) => samplesOf(protocol, index + 1)).flat();
    const names = [...new Set(samples.map(([name]) => name))];
    const expected = names.map((name) => [
      name,
      statisticsOf(samples.flatMap(([each, value]) => (each === name ? value : []))),
    ]);
    const reported = Object.entries(reportOf('run a.yaml', 'whole.json').metrics);
    expect(names).toEqual(
      expect.arrayContaining(['operation-latency.during-fault', 'operation-latency.without-faults']),
    );
    expect(Object.fromEntries(reported.filter(([name]) => name.startsWith('operation-latency')))).toEqual(
      Object.fromEntries(expected),
    );
  });

  it('has the same report if its shards are merged', () => {
    for (const index of [1, 2]) reportOf(`run a.yaml --shard ${index}/2`, `${index}.json`);
    expect(reportOf('merge 1.json 2.json', 'merged.json')).toEqual(reportOf('run a.yaml', 'whole.json'));
  });
});
