/**
 * The same three workloads on splitbrain, madsim, turmoil and SIM.JS. Needs cargo, and downloads the other simulators
 * from their registries. Build first: it measures dist/.
 *
 *   npm run build && npm run bench -- peers
 */
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { median } from './lib/measure.js';
import { printTable } from './lib/table.js';

const ROUNDS = 3;
const builds = resolve('.builds/peers');

interface Sample {
  readonly events: number;
  readonly seconds: number;
}

/** Returns the events per CPU second of one run. */
type Rate = () => number;

function install(): void {
  for (const name of ['madsim', 'turmoil']) {
    const env = { ...process.env, CARGO_TARGET_DIR: builds, RUSTFLAGS: name === 'madsim' ? '--cfg madsim' : '' };
    execFileSync('cargo', ['build', '--release', '--quiet'], {
      cwd: `bench/peers/rust/${name}`,
      env,
      stdio: 'inherit',
    });
  }
  cpSync('bench/peers/js', join(builds, 'js'), { recursive: true });
  execFileSync('npm', ['install', '--silent', '--ignore-scripts'], { cwd: join(builds, 'js'), stdio: 'inherit' });
}

/** Runs a command that prints JSON. bash's `times` adds the CPU time of all its processes as the last line. */
function sample(...command: readonly string[]): Sample {
  const script = ['-c', '"$@" 2>/dev/null; times', 'bash', ...command];
  const lines = execFileSync('bash', script, { encoding: 'utf8', maxBuffer: 1e9 }).trimEnd().split('\n');
  const times = [...lines.at(-1)!.matchAll(/(\d+)m(\d+)[.,](\d+)s/g)];
  const { events, scenarios } = JSON.parse(lines.slice(0, -2).join('\n'));
  return {
    events: events ?? scenarios[0].runs.reduce((sum: number, run: Sample) => sum + run.events, 0),
    seconds: times.reduce(
      (sum, [, minutes, whole, rest]) => sum + 60 * Number(minutes) + Number(`${whole}.${rest}`),
      0,
    ),
  };
}

const rateOf = ({ events, seconds }: Sample) => events / seconds;
const peer =
  (...command: readonly string[]): Rate =>
  () =>
    rateOf(sample(...command));
const rust = (name: string, ...args: readonly string[]) => peer(join(builds, 'release', `bench-${name}`), ...args);
const simjs = (workload: string) => peer(process.execPath, join(builds, 'js/simjs.js'), workload, '1000000');

/** A command includes start-up and compilation. The warm rate is that of the additional seeds of a longer sweep. */
function splitbrain(seeds: number, ...args: readonly string[]): Readonly<Record<string, Rate>> {
  const run = [process.execPath, 'bin/splitbrain.js', 'run', ...args, '--jobs', '1', '--reporter', 'json'];
  const sweep = (count: number) => sample(...run, '--seeds', String(count));
  let first: Sample;
  return {
    'splitbrain, one command': () => {
      first = sweep(seeds);
      return rateOf(first);
    },
    'splitbrain, warm': () => {
      const longer = sweep(4 * seeds);
      return rateOf({ events: longer.events - first.events, seconds: longer.seconds - first.seconds });
    },
  };
}

const workloads: Readonly<Record<string, Readonly<Record<string, Rate>>>> = {
  ping: {
    ...splitbrain(1, 'bench/lib/ping.yaml'),
    madsim: rust('madsim', 'ping', '1000000', '1'),
    turmoil: rust('turmoil', 'ping', '1000000', '1'),
    'SIM.JS': simjs('ping'),
  },
  register: {
    ...splitbrain(1, 'bench/lib/relay.yaml', '--set', 'run.for=640s'),
    madsim: rust('madsim', 'register', '1000000', '1'),
    turmoil: rust('turmoil', 'register', '250000', '1'),
    'SIM.JS': simjs('register'),
  },
  raft: {
    ...splitbrain(50, 'bench/peers/raft.yaml'),
    madsim: rust('madsim', 'raft', '10', '100'),
    turmoil: rust('turmoil', 'raft', '10', '30'),
  },
};

install();
for (const [workload, simulators] of Object.entries(workloads)) {
  // The simulators take turns, so that other load on the machine slows down all of them.
  const rounds = Array.from({ length: ROUNDS }, () => Object.values(simulators).map((rate) => rate()));
  const rows = Object.keys(simulators).map((name, index) => {
    const ratio = median(rounds.map((rates) => rates[index]! / rates[0]!));
    const value = median(rounds.map((rates) => rates[index]!)) / 1000;
    return { name, value, ofReference: null, target: '', note: `${ratio.toFixed(2)} times the first row` };
  });
  printTable(workload, 'k events/CPU s', rows);
}
