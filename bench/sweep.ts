/**
 * Measures a sweep with one and two workers, and the peak memory for 500 and 2,000 seeds. To exclude warm-up, rates are
 * computed from the difference between 300 and 900 seeds. It uses dist/, so build first.
 *
 *     npm run build && npm run bench -- sweep
 */
import { type Cost, costOf } from './lib/command.ts';
import { median } from './lib/measure.ts';
import { printTable, type Row } from './lib/table.ts';

const gallery = 'scenarios/raft/leader-crash.yaml';

function sweep(jobs: number, seeds: number): Promise<Cost> {
  return costOf(['bin/splitbrain.js', 'run', gallery, '--seeds', `1..${seeds}`, '--jobs', String(jobs), '--quiet']);
}

/** Returns seeds per second after JIT warm-up. */
async function warmRate(jobs: number): Promise<number> {
  const [first, all] = [await sweep(jobs, 300), await sweep(jobs, 900)];
  return 600_000 / (all.clockMs - first.clockMs);
}

const rounds: (readonly [one: number, two: number])[] = [];
while (rounds.length < 3) rounds.push([await warmRate(1), await warmRate(2)]);
const one = median(rounds.map(([single]) => single));
const two = median(rounds.map(([, pair]) => pair));
const speedUp = median(rounds.map(([single, pair]) => pair / single));
const bare = (await sweep(1, 1)).megabytes;
const small = (await sweep(2, 500)).megabytes;
const large = (await sweep(2, 2000)).megabytes;
const megabytes = (name: string, value: number, target: string, note = ''): Row => {
  return { name, value, ofReference: null, target, note };
};
printTable('raft/leader-crash.yaml', 'seeds/s', [
  { name: 'one worker', value: one, ofReference: null, target: '', note: '' },
  {
    name: 'two workers',
    value: two,
    ofReference: null,
    target: '1.85 x one',
    note: `${speedUp.toFixed(2)} x one`,
  },
]);
printTable('peak memory', 'MB', [
  megabytes('one run, process as a whole', bare, 'bare Node + 64'),
  megabytes('sweep of 500 seeds, two workers', small, ''),
  megabytes('sweep of 2,000 seeds, two workers', large, 'as 500'),
]);
