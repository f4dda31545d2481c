/**
 * Measures command latency relative to `node -e 0`, in CPU and wall-clock milliseconds, as the minimum of fifteen
 * interleaved runs. Also measures the time to load a scenario after warm-up. It uses dist/, so build first.
 *
 *     npm run build && npm run bench -- start
 */
import { readFileSync } from 'node:fs';
import { loadScenarios } from '../src/core/scenario/index.ts';
import { defaultRegistry } from '../src/operations/default-registry.ts';
import { type Cost, costOf } from './lib/command.ts';
import { median } from './lib/measure.ts';
import { printTable, type Row } from './lib/table.ts';

const TIMES = 15;
const gallery = 'scenarios/raft/leader-crash.yaml';
const commands: readonly (readonly [name: string, args: readonly string[], target: string])[] = [
  ['node -e 0', ['-e', '0'], ''],
  ['--version', ['bin/splitbrain.js', '--version'], 'bare + 15'],
  ['validate of one file', ['bin/splitbrain.js', 'validate', gallery], 'bare + 45'],
  ['run of one raft seed', ['bin/splitbrain.js', 'run', gallery, '--seed', '1'], 'bare + 80'],
];

const costs = commands.map(() => [] as Cost[]);
for (let time = 0; time < TIMES; time += 1) {
  for (const [index, [, args]] of commands.entries()) costs[index]!.push(await costOf(args));
}
const least = (index: number, kind: 'ms' | 'clockMs') => Math.min(...costs[index]!.map((cost) => cost[kind]));
const rows: Row[] = commands.map(([name, , target], index) => ({
  name,
  value: least(index, 'ms'),
  ofReference: null,
  target,
  note: `bare + ${(least(index, 'ms') - least(0, 'ms')).toFixed(0)} CPU, + ${(least(index, 'clockMs') - least(0, 'clockMs')).toFixed(0)} by the clock`,
}));

const text = readFileSync(gallery, 'utf8');
const parses = Array.from({ length: 300 }, () => {
  const start = performance.now();
  loadScenarios({ file: gallery, text, registry: defaultRegistry() });
  return performance.now() - start;
});
rows.push({
  name: 'reading a scenario, warm',
  value: median(parses.slice(100)),
  ofReference: null,
  target: '',
  note: '',
});
printTable('command', 'ms', rows);
