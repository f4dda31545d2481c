/**
 * Compares the elapsed time of small sweeps with the default number of jobs, and with the better of one job and two. It
 * uses dist/, so build first.
 *
 *     npm run build && npm run bench -- jobs
 */
import { costOf } from './lib/command.ts';
import { median } from './lib/measure.ts';
import { printTable, type Row } from './lib/table.ts';

const SWEEP = ['bin/splitbrain.js', 'run', 'scenarios/raft/leader-crash.yaml', '--quiet'];
const SEEDS = [5, 20, 50, 99, 200];
const ROUNDS = 5;

interface Round {
  readonly byDefault: number;
  readonly oneJob: number;
  readonly twoJobs: number;
}

async function roundOf(seeds: number): Promise<Round> {
  const timeOf = async (...flags: string[]) => (await costOf([...SWEEP, '--seeds', String(seeds), ...flags])).clockMs;
  return { oneJob: await timeOf('--jobs', '1'), byDefault: await timeOf(), twoJobs: await timeOf('--jobs', '2') };
}

async function rowOf(seeds: number): Promise<Row> {
  const rounds: Round[] = [];
  while (rounds.length < ROUNDS) rounds.push(await roundOf(seeds));
  // Choosing the better one in each round would count noise as a gain.
  const better = median(rounds.map(({ oneJob, twoJobs }) => oneJob / twoJobs)) <= 1 ? 'oneJob' : 'twoJobs';
  const ratios = rounds.map((round) => round.byDefault / round[better]);
  const spread = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
  const note = `${spread}, against --jobs ${better === 'oneJob' ? 1 : 2}`;
  return { name: `${seeds} seeds`, value: median(ratios), ofReference: null, target: 'at most 1.1', note };
}

const rows: Row[] = [];
for (const seeds of SEEDS) rows.push(await rowOf(seeds));
printTable('default number of jobs', 'ratio', rows);
