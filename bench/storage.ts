/**
 * Checks that the cost of files follows the changes and not the history: ten times the writes and crashes should cost at
 * most 15 times the CPU time. Each figure is the median of three commands. Build first: it measures dist/.
 *
 *   npm run build && npm run bench -- storage
 */
import { costOf } from './lib/command.ts';
import { printTable } from './lib/table.ts';

/** The node writes 10 MB before each crash. */
async function cpuMs(crashes: number): Promise<number> {
  const faults = Array.from({ length: crashes }, (_, index) => ({ at: `${index + 1}s`, crash: 'n1', for: '10ms' }));
  const settings = [`faults=${JSON.stringify(faults)}`, `run.for=${crashes + 1}s`, `protocol.env.ROUNDS=${crashes}`];
  const run = ['bin/splitbrain.js', 'run', 'bench/lib/storage.yaml', '--jobs', '1', '--quiet'];
  const args = [...run, ...settings.flatMap((each) => ['--set', each])];
  const costs = [await costOf(args), await costOf(args), await costOf(args)];
  // A run that ends early would look cheap.
  if (costs.some(({ exitCode }) => exitCode !== 0)) throw new Error('bench/lib/storage.yaml did not pass');
  return costs.map(({ ms }) => ms).sort((a, b) => a - b)[1]!;
}

const [start, small, large] = [await cpuMs(0), await cpuMs(5), await cpuMs(50)];
const row = (name: string, value: number, target = '', note = '') => ({ name, value, ofReference: null, target, note });
const ratios = `${(large / small).toFixed(1)} times; ${((large - start) / (small - start)).toFixed(1)} without start-up`;
printTable('writes and crashes', 'CPU ms', [
  row('start-up', start),
  row('50 MB, 5 crashes', small),
  row('500 MB, 50 crashes', large, '15 times', ratios),
]);
