/**
 * The native host: the CPU time of simulated Redis and etcd against the same clusters on loopback, the cost of one
 * system call, and the memory of a long sweep. It needs `redis-server` and `etcd` in the PATH. Build first: it measures dist/.
 *
 *   npm run build && npm run bench -- native
 */
import { execFileSync } from 'node:child_process';
import { type Cluster, ETCD, REDIS, realCost } from './lib/clusters.ts';
import { type Cost, costOf } from './lib/command.ts';
import { printTable, type Row } from './lib/table.ts';

/** The value of `run.for` in native.yaml. */
const SECONDS = 30;
const CALLS = 200_000;

async function simulate(variant: string, seeds: number, ...settings: readonly string[]): Promise<Cost> {
  const run = ['bin/splitbrain.js', 'run', 'bench/lib/native.yaml', '--variant', variant, '--jobs', '1', '--quiet'];
  const cost = await costOf([...run, '--seeds', `1..${seeds}`, ...settings.flatMap((each) => ['--set', each])]);
  if (cost.exitCode !== 0) throw new Error(`the variant ${variant} of bench/lib/native.yaml did not pass`);
  return cost;
}

const row = (name: string, value: number, note = '', target = ''): Row => ({
  name,
  value,
  ofReference: null,
  target,
  note,
});

async function compare(variant: string, program: string, cluster: Cluster, target = ''): Promise<readonly Row[]> {
  const version = /\d+(\.\d+)+/.exec(execFileSync(program, ['--version'], { encoding: 'utf8' }))?.[0];
  // The first command fills the caches. The difference between two sweeps then leaves out loading and warming up.
  await costOf(['bin/splitbrain.js', 'validate', 'bench/lib/native.yaml']);
  const [first, all] = [await simulate(variant, 1), await simulate(variant, 4)];
  const [simulated, real] = [(all.ms - first.ms) / 3 / SECONDS, await realCost(cluster, SECONDS)];
  return [
    row(`${variant}, real`, real, `${version}, ${cluster.operationsPerSecond} operations/s`),
    row(`${variant}, simulated`, simulated, `${(simulated / real).toFixed(1)} times real`, target),
  ];
}

printTable('three servers', 'CPU ms/s', [
  ...(await compare('redis', 'redis-server', REDIS)),
  ...(await compare('etcd', 'etcd', ETCD, '2.4 times')),
]);

// Each block is one read and one write.
const copy = (calls: number) =>
  simulate('calls', 1, `protocol.run=dd if=/dev/zero of=/dev/null bs=1 count=${calls / 2}`);
const [none, many] = [await copy(0), await copy(CALLS)];
printTable('system calls', 'CPU µs', [row('read or write', (1000 * (many.ms - none.ms)) / CALLS, '', '30')]);

const sweep = (seeds: number) => simulate('redis', seeds, 'nodes=1', 'run.for=1s');
const [short, long] = [await sweep(50), await sweep(200)];
printTable('peak memory with one Redis', 'MB', [
  row('50 seeds', short.megabytes),
  row('200 seeds', long.megabytes, `${(long.megabytes / short.megabytes).toFixed(2)} times`, 'flat'),
]);
