import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { scenariosOf } from '../runner/scenario-of.ts';

const PROTOCOLS = ['raft', 'multi-paxos', 'primary-backup'];
const WORKLOADS = ['register', 'kv', 'counter', 'log', 'lock', 'bank'];

const underFaults = (protocol: string, workload: string) =>
  scenariosOf(
    `scenario: replicated\nprotocol: ${protocol}\nclients: { count: 4, rate: 40/s, workload: ${workload}, keys: 2 }\n` +
      'run: { for: 5s, settle: 2s }\nnemesis: default\n',
  )[0]!;

describe.each(PROTOCOLS)('%s', (protocol) => {
  it.each(WORKLOADS)('replicates a %s', (workload) => {
    const { result } = runSeed(underFaults(protocol, workload), 3);
    expect(result.violations).toEqual([]);
    expect(result.inconclusive).toEqual([]);
    expect(result.operations.ok).toBeGreaterThan(100);
  });
});

/** Whether clients see an impossible result in one of ten seeds. */
function isCaughtBy(property: string, workload: string, bug: string): boolean {
  const [scenario] = scenariosOf(
    `scenario: caught\nprotocol: raft\nbug: ${bug}\nclients: { count: 4, rate: 40/s, workload: ${workload}, keys: 2, timeout: 50ms }\n` +
      'network: { loss: 3% }\nrun: { for: 5s, settle: 2s }\nnemesis: default\n' +
      `expect: { always: [${property}], eventually: [] }`,
  );
  return [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].some((seed) => runSeed(scenario!, seed).result.violations.length > 0);
}

describe('the client history', () => {
  it.each(['kv', 'log', 'lock', 'bank'])('of a %s reveals commands that take effect twice', (workload) => {
    expect(isCaughtBy('linearizable', workload, 'no-deduplication')).toBe(true);
  });
});
