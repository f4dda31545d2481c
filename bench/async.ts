/**
 * The same replicated register as an async program and as a node class, and the memory of a long async sweep. Rates are
 * those of a warm worker. Build first: it measures dist/.
 *
 *   npm run build && npm run bench -- async
 */
import { costOf } from './lib/command.ts';
import { printTable } from './lib/table.ts';

const asClass = ['--set', 'protocol={ use: ../../bench/lib/register.js }', '--set', 'clients.retry.attempts=1'];
const short = ['--set', 'run={ for: 100ms, settle: 0 }', '--set', 'faults=[]', '--set', 'expect.eventually=[]'];

function sweep(seeds: number, flags: readonly string[]) {
  const run = ['bin/splitbrain.js', 'run', 'clients/typescript/scenario.yaml', '--jobs', '1', '--quiet'];
  return costOf([...run, '--seeds', `1..${seeds}`, ...flags]);
}

/** Seeds per CPU second, from the cost of the 200 seeds after the first 50. */
async function warmRate(flags: readonly string[]): Promise<number> {
  const [first, all] = [await sweep(50, flags), await sweep(250, flags)];
  return 200_000 / (all.ms - first.ms);
}

const row = (name: string, value: number, target = '', note = '') => ({ name, value, ofReference: null, target, note });
const [classRate, asyncRate] = [await warmRate(asClass), await warmRate([])];
printTable('replicated register', 'seeds/CPU s', [
  row('node class', classRate),
  row('async program', asyncRate, '40 % of class', `${Math.round((100 * asyncRate) / classRate)} % of class`),
]);
printTable('peak memory, async program', 'MB', [
  row('500 short seeds', (await sweep(500, short)).megabytes),
  row('2,000 short seeds', (await sweep(2000, short)).megabytes, 'as 500'),
]);
