/**
 * The CPU time per second of three simulated etcd servers, against three native ones under the same load. It needs Go,
 * Linux, and a native `etcd` in the PATH, which listens on loopback ports 23791 to 23803. Build first: it measures dist/.
 *
 *   npm run build && npm run bench -- etcd
 */
import { execFileSync } from 'node:child_process';
import { ETCD, realCost } from './lib/clusters.ts';
import { costOf } from './lib/command.ts';
import { printTable } from './lib/table.ts';

const SECONDS = 30;

function simulate(seeds: number) {
  const settings = ['faults=[]', 'expect.eventually=[]', `run={ for: ${SECONDS}s, settle: 0s }`];
  const run = ['bin/splitbrain.js', 'run', 'examples/etcd/cluster.yaml', '--jobs', '1', '--quiet'];
  return costOf([...run, '--seeds', `1..${seeds}`, ...settings.flatMap((each) => ['--set', each])]);
}

const version = execFileSync('etcd', ['--version'], { encoding: 'utf8' }).split('\n')[0]!;
// Validation builds the binary. The difference between two sweeps then leaves out loading and warming up.
await costOf(['bin/splitbrain.js', 'validate', 'examples/etcd/cluster.yaml']);
const [first, all] = [await simulate(2), await simulate(6)];
const [simulatedMs, nativeMs] = [(all.ms - first.ms) / 4 / SECONDS, await realCost(ETCD, SECONDS)];
const note = `${(simulatedMs / nativeMs).toFixed(1)} times native; ${Math.round(all.megabytes)} MB with the parent process`;
printTable(`three etcd servers, ${ETCD.operationsPerSecond} operations/s`, 'CPU ms/s', [
  { name: 'native', value: nativeMs, ofReference: null, target: '', note: version },
  { name: 'simulated', value: simulatedMs, ofReference: null, target: 'twice native', note },
]);
