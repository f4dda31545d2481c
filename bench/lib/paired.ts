// Measurements of two alternatives that take turns, so that other load on the machine slows down both.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Library from '../../src/api/index.ts';
import { costOf } from './command.ts';
import { gossip } from './gossip.ts';
import { median } from './measure.ts';

/** One figure for the baseline, and one for the subject that is compared with it. */
export type Pair<Value = number> = readonly [baseline: Value, subject: Value];

export interface Comparison {
  readonly name: string;
  readonly unit: string;
  /** Returns one pair per round. It is called again, in a new process, until there are enough rounds. */
  readonly measure: () => Promise<readonly Pair[]>;
  readonly target?: string;
}

/** A scenario on the build in a directory. */
export interface Sweep {
  readonly build: string;
  readonly text: string;
  readonly options?: Parameters<(typeof Library)['runSeed']>[2];
  /** The scenario's protocol file. By default, `./gossip.js` is available. */
  readonly protocolFile?: string;
}

/** A command line on the build in a directory. */
export interface Command {
  readonly build: string;
  readonly args: readonly string[];
}

export const ROUNDS = 7;
const ROUND_US = 2_000_000;
const WARM_UP_US = 4_000_000;
/** The time of a short command varies by 15%, so short commands get more rounds, until this much time has passed. */
const COMMANDS_MS = 30_000;

function cpuUs(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}

/**
 * Measures the CPU microseconds per event of warm sweeps, which alternate after each seed. It returns a single round,
 * because V8's optimisations differ between processes by about 5%, and further rounds in one process would share that
 * error.
 */
export async function eventCosts(sweeps: Pair<Sweep>): Promise<readonly Pair[]> {
  const runners = [await runnerOf(sweeps[0]), await runnerOf(sweeps[1])];
  let seed = 0;
  const round = (us: number): Pair => {
    const totals = runners.map((run) => ({ run, us: 0, events: 0 }));
    while (totals[0]!.us + totals[1]!.us < us) {
      seed += 1;
      for (const total of totals) {
        const start = cpuUs();
        total.events += total.run(seed);
        total.us += cpuUs() - start;
      }
    }
    return [totals[0]!.us / totals[0]!.events, totals[1]!.us / totals[1]!.events];
  };
  round(WARM_UP_US);
  return [round(ROUND_US)];
}

async function runnerOf({ build, text, options, protocolFile }: Sweep): Promise<(seed: number) => number> {
  const url = pathToFileURL(join(build, 'dist/index.js')).href;
  const library = (await import(url)) as typeof Library;
  const code = protocolFile && readFileSync(protocolFile, 'utf8').replace("'splitbrain'", JSON.stringify(url));
  const protocol = code ? (await import(`data:text/javascript,${encodeURIComponent(code)}`)).default : gossip(library);
  const { scenarios, problems } = library.loadScenarios({
    file: 'bench.yaml',
    text,
    registry: library.defaultRegistry(protocol),
  });
  if (problems.length > 0) throw new Error(problems.map(({ message }) => message).join('\n'));
  return (seed) => library.runSeed(scenarios[0]!, seed, options).result.events;
}

/** Measures the CPU milliseconds or the peak memory of commands, including all the processes that they start. */
export async function commandCosts(commands: Pair<Command>, of: 'ms' | 'megabytes' = 'ms'): Promise<readonly Pair[]> {
  const cost = async ({ build, args }: Command) => (await costOf([join(build, 'bin/splitbrain.js'), ...args]))[of];
  const rounds: Pair[] = [];
  const endMs = performance.now() + COMMANDS_MS;
  while (rounds.length < ROUNDS || performance.now() < endMs)
    rounds.push([await cost(commands[0]), await cost(commands[1])]);
  return rounds;
}

/**
 * Prints the medians of each comparison, and the ratio of the subject to the baseline. Each comparison runs in a separate
 * process, because code that V8 has optimized for one workload is slower on the next.
 *
 * @param words if any are given, selects the comparisons whose names contain one of them
 */
export async function printComparisons(comparisons: readonly Comparison[], words: readonly string[]): Promise<void> {
  const asked = process.argv.find((word) => word.startsWith('--row='));
  if (asked !== undefined) {
    console.log(JSON.stringify(await comparisons[Number(asked.slice('--row='.length))]!.measure()));
    return;
  }
  const isJson = process.argv.includes('--json');
  const width = Math.max(...comparisons.map(({ name }) => name.length)) + 2;
  if (!isJson) console.log(`${''.padEnd(width)}baseline subject           ratio (range)`);
  for (const [index, { name, unit, target }] of comparisons.entries()) {
    if (words.length > 0 && !words.some((word) => name.includes(word))) continue;
    const args = [...process.execArgv, ...process.argv.slice(1), `--row=${index}`];
    const rounds: Pair[] = [];
    while (rounds.length < ROUNDS) {
      const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
      rounds.push(...(JSON.parse(stdout) as readonly Pair[]));
    }
    const ratios = rounds.map(([baseline, subject]) => subject / baseline).sort((a, b) => a - b);
    const medians = [0, 1].map((side) => median(rounds.map((round) => round[side]!)));
    const figures = medians.map((value) => value.toFixed(value < 10 ? 2 : 0).padStart(8)).join('');
    const ratio = `${median(ratios).toFixed(2)} (${ratios[0]!.toFixed(2)}–${ratios.at(-1)!.toFixed(2)})`;
    const line = `${name.padEnd(width)}${figures} ${unit.padEnd(9)} ${ratio}${target ? `  target: ${target}` : ''}`;
    console.log(isJson ? JSON.stringify({ name, unit, rounds, ratio: median(ratios), target }) : line);
  }
}
