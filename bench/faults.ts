/**
 * Compares the CPU time of a run with 5,000 faults with that of a run that is a tenth as long. Linear growth gives 10.
 *
 *     npm run bench -- faults
 */

import { runSeed } from '../src/core/runner/run.ts';
import { resultOfSeed } from '../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../src/core/scenario/index.ts';
import { defaultRegistry } from '../src/operations/default-registry.ts';
import { printTable } from './lib/table.ts';

const FAULTS = { few: 500, many: 5000 };
const ROUNDS = 3;

interface Workload {
  readonly protocol: string;
  readonly periodMs: number;
  readonly repeated: object;
  readonly lasting?: object;
}

const WORKLOADS: Readonly<Record<string, Workload>> = {
  'detector, flapping node': { protocol: 'heartbeat', periodMs: 1000, repeated: { crash: 'n2', for: '400ms' } },
  'raft, failovers': { protocol: 'raft', periodMs: 1000, repeated: { isolate: 'leader', for: '400ms' } },
  'raft, pauses with a node down': {
    protocol: 'raft',
    periodMs: 100,
    repeated: { pause: 'n2', for: '20ms' },
    lasting: { crash: 'n3' },
  },
  'raft, one long incident': {
    protocol: 'raft',
    periodMs: 100,
    repeated: { pause: 'n1', for: '20ms' },
    lasting: { crash: ['n2', 'n3'] },
  },
  'two-phase commit, pauses': {
    protocol: 'two-phase-commit',
    periodMs: 200,
    repeated: { pause: 'participant', for: '50ms' },
  },
};

function cpuMsOf({ protocol, periodMs, repeated, lasting }: Workload, count: number): number {
  const text = JSON.stringify({
    scenario: 'faults',
    protocol,
    nodes: 3,
    ...(protocol !== 'heartbeat' && { clients: { count: 1, rate: '5/s' } }),
    run: { for: `${1000 + count * periodMs}ms` },
    faults: [
      ...(lasting ? [{ at: '500ms', ...lasting }] : []),
      { at: '1s', repeatEvery: `${periodMs}ms`, ...repeated },
    ],
  });
  const scenario = loadScenarios({ file: 'faults.yaml', text, registry: defaultRegistry() }).scenarios[0]!;
  const times = Array.from({ length: ROUNDS }, () => {
    const before = process.cpuUsage();
    resultOfSeed(scenario, runSeed(scenario, 1).result);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  });
  return Math.min(...times);
}

const rows = Object.entries(WORKLOADS).map(([name, workload]) => {
  // The long run comes first, so that the short one does not pay for V8's compilation.
  const many = cpuMsOf(workload, FAULTS.many);
  const few = cpuMsOf(workload, FAULTS.few);
  return {
    name,
    value: many / few,
    ofReference: null,
    target: 'at most 15',
    note: `${few.toFixed(0)} and ${many.toFixed(0)} ms`,
  };
});
printTable(`${FAULTS.many} faults against ${FAULTS.few}`, '× the CPU time', rows);
