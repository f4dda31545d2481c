import { nearest } from '../../core/base/text/nearest.ts';
import { asSeconds } from '../../core/base/text/written-durations.ts';
import { levels, sessionLevels } from '../../core/checkers/transactions/levels.ts';
import { partition } from '../../core/faults/verbs/cuts.ts';
import { maelstromNames as metrics } from '../../core/metrics/protocol/maelstrom.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { generators } from '../../core/workloads/maelstrom/generators.ts';
import { workloads } from '../../core/workloads/registry.ts';
import { topologies } from '../../programs/index.ts';
import type { TestFlags } from './flags.ts';

/** The fields of a scenario, as data. */
export interface ScenarioFields {
  readonly scenario: string;
  readonly protocol: Readonly<Record<string, unknown>>;
  readonly [field: string]: unknown;
}

/**
 * The latency of a link that Maelstrom does not delay. Maelstrom's pipes and threads still take some time. With zero
 * latency, no two operations would overlap in virtual time.
 */
const OVERHEAD = '50us..200us';

/** The time that Maelstrom waits for a response, and between the end of the faults and the final reads. */
const TIMEOUT_MS = 5000;
const RECOVERY_MS = 10_000;
/** The limit on Maelstrom's final Kafka polls. */
const FINAL_POLLS_MS = 10_000;

/** Maelstrom initializes all nodes before the first fault. This delay lets their first messages arrive. */
const FIRST_FAULT = '100ms';

/** The fault for each value of `--nemesis`. */
const FAULTS = { partition: { partition: 'jepsen' }, kill: { crash: 'any' }, pause: { pause: 'any' } };

/** The quantiles that Maelstrom reports. */
const STABLE_LATENCIES = Object.fromEntries(
  ['p50', 'p95', 'p99', 'max'].map((statistic) => [`${metrics.stableLatency}.${statistic}`, {}]),
);

/**
 * Returns the scenario that is equivalent to `maelstrom test` with these flags. The scenario names no program.
 *
 * @throws UsageError if a flag has an invalid or unsupported value
 */
export function translate(flags: TestFlags): ScenarioFields {
  const workload = choice('--workload', flags.workload, Object.keys(generators));
  const { count: nodes, firstNode } = nodesOf(flags);
  const topology = choice('--topology', flags.topology, Object.keys(topologies));
  const latencyMs = integer('--latency', flags.latency, 0);
  const seconds = integer('--time-limit', flags.timeLimit, 1);
  const isTxn = workload.startsWith('txn-');
  const timeoutMs = workload === 'lin-kv' ? Math.max(10 * latencyMs, 1000) : TIMEOUT_MS;
  const hasFinalReads = workloads.find(({ name }) => name === workload)!.endsWith !== undefined;
  const settleMs = !hasFinalReads ? timeoutMs : RECOVERY_MS + (workload === 'kafka' ? FINAL_POLLS_MS : timeoutMs);
  const keyCount = integer('--key-count', flags.keyCount, 1);
  const maxWritesPerKey = integer('--max-writes-per-key', flags.maxWritesPerKey, 1);
  const maxTxnLength = integer('--max-txn-length', flags.maxTxnLength, 1);
  const always = isTxn ? modelsOf(flags.consistencyModels) : undefined;
  return {
    scenario: `maelstrom-${workload}`,
    protocol: {
      speaks: 'maelstrom',
      firstNode,
      ...((isTxn || workload === 'lin-kv') && { keys: 'integers' }),
      ...(workload === 'broadcast' && { topology }),
    },
    nodes,
    clients: {
      count: clientsOf(flags.concurrency, nodes, workload),
      workload,
      timeout: duration(timeoutMs),
      maelstrom: {
        rate: `${decimal('--rate', flags.rate)}/s`,
        ...((isTxn || workload === 'kafka') && { keyCount, maxWritesPerKey }),
        ...(isTxn && { maxTxnLength }),
      },
    },
    network: networkOf(latencyMs, choice('--latency-dist', flags.latencyDist, ['constant', 'uniform', 'exponential'])),
    ...nemesisOf(flags, nodes),
    run: { for: `${seconds}s`, settle: duration(settleMs), seeds: integer('--test-count', flags.testCount, 1) },
    expect: {
      always: always ?? workloads.find(({ name }) => name === workload)!.properties,
      eventually: [],
      metrics: {
        // Maelstrom's echo checker requires a response to every request.
        [`${metrics.okFraction}.min`]: availabilityOf(
          flags.availability ?? (workload === 'echo' ? 'total' : undefined),
        ),
        [metrics.messages]: {},
        ...((workload === 'broadcast' || workload === 'g-set') && STABLE_LATENCIES),
      },
    },
  };
}

function nodesOf({ nodeCount, nodes, node = [] }: TestFlags): { count: number; firstNode: string } {
  if (nodeCount !== undefined) return { count: integer('--node-count', nodeCount, 1), firstNode: 'n0' };
  const names = [...node, ...(nodes === undefined ? [] : listOf(nodes))];
  if (names.length === 0) return { count: 5, firstNode: 'n1' };
  const first = names[0] === 'n0' ? 0 : 1;
  if (names.every((name, index) => name === `n${index + first}`)) return { count: names.length, firstNode: names[0]! };
  throw new UsageError(
    `${nodes === undefined ? '--node' : '--nodes'} does not support the names ${names.join(', ')}.`,
    'Number the nodes in order from n0 or n1, or use --node-count.',
  );
}

function clientsOf(concurrency: string, nodes: number, workload: string): number {
  const [, digits, perNode] = /^([1-9]\d{0,8})(n?)$/.exec(concurrency) ?? [];
  if (digits === undefined)
    throw invalid('--concurrency', concurrency, 'a number of clients such as 4, or 2n for two per node');
  const count = Number(digits) * (perNode === 'n' ? nodes : 1);
  if (workload !== 'lin-kv' || count % (2 * nodes) === 0) return count;
  throw new UsageError(
    `As in Maelstrom, lin-kv needs a multiple of ${2 * nodes} clients for ${nodes} nodes, not ${count}.`,
    'Pass --concurrency 2n.',
  );
}

function networkOf(meanMs: number, distribution: string): object {
  if (meanMs === 0) return { latency: OVERHEAD, fifo: true };
  const latency = {
    constant: `${meanMs}ms`,
    uniform: `0ms..${2 * meanMs}ms`,
    exponential: { exponential: { min: '0ms', mean: `${meanMs}ms` } },
  }[distribution];
  const links = ['from', 'to'].map((end) => ({ [end]: 'clients', latency: OVERHEAD }));
  return { latency, links };
}

function nemesisOf({ nemesis, nemesisInterval }: TestFlags, nodes: number): object {
  const intervalMs = Math.round(1000 * decimal('--nemesis-interval', nemesisInterval));
  if (intervalMs === 0) throw invalid('--nemesis-interval', nemesisInterval, 'a number of seconds from 0.001');
  if (nemesis === undefined) return {};
  const names = listOf(nemesis).map((name) => choice('--nemesis', name, Object.keys(FAULTS)));
  const pause = `0s..${duration(2 * intervalMs)}`;
  const entries = Object.entries(FAULTS)
    // A single node cannot be partitioned.
    .filter(([name]) => names.includes(name) && (nodes > 1 || name !== partition.verb))
    .map(([, fault]) => ({ ...fault, for: pause, gap: pause, between: [FIRST_FAULT, 'end'] }));
  return entries.length === 0 ? {} : { nemesis: entries };
}

function modelsOf(models: string): readonly string[] {
  return [...new Set(listOf(models))].map((name) =>
    choice('--consistency-models', name, [...levels, ...sessionLevels]),
  );
}

function availabilityOf(given: string | undefined): object {
  if (given === undefined) return {};
  const fraction = given === 'total' ? 1 : DECIMAL.test(given) ? Number(given) : Number.NaN;
  if (!(fraction <= 1)) throw invalid('--availability', given, 'total or a number from 0 to 1');
  return { atLeast: `${Number((100 * fraction).toFixed(6))}%` };
}

const DECIMAL = /^(\d{1,9}(\.\d*)?|\.\d+)$/;

function decimal(flag: string, given: string): number {
  if (!DECIMAL.test(given)) throw invalid(flag, given, 'a number such as 10 or 0.5');
  return Number(given);
}

function integer(flag: string, given: string, least: number): number {
  if (!/^\d{1,9}$/.test(given) || Number(given) < least) throw invalid(flag, given, `a whole number from ${least}`);
  return Number(given);
}

function choice(flag: string, given: string, names: readonly string[]): string {
  if (names.includes(given)) return given;
  const meant = nearest(given, names);
  const hint = meant === null ? '' : ` Did you mean '${meant}'?`;
  throw new UsageError(`${flag} does not support '${given}'.`, `Expected one of: ${names.join(', ')}.${hint}`);
}

function invalid(flag: string, given: string, expected: string): UsageError {
  return new UsageError(`${flag} takes ${expected}, not '${given}'.`);
}

function listOf(text: string): readonly string[] {
  return text.split(',').map((item) => item.trim());
}

function duration(ms: number): string {
  return ms % 1000 === 0 ? asSeconds(ms * 1000) : `${ms}ms`;
}
