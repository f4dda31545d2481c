/**
 * The same three workloads on splitbrain, madsim, turmoil and SIM.JS. Needs cargo, and downloads the other simulators
 * from their registries. It packs and installs splitbrain, because a checkout has cached bytecode that users lack.
 *
 *   npm run bench -- peers
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { version } from '../src/core/base/version.ts';
import { median } from './lib/measure.ts';
import { printTable } from './lib/table.ts';

const ROUNDS = 5;
const builds = resolve('.builds/peers');
/** A project that depends on the packed splitbrain. */
const project = join(builds, 'project');
const WORKLOAD_FILES = ['lib/ping.yaml', 'lib/ping.js', 'lib/relay.yaml', 'lib/relay.js', 'peers/raft.yaml'];

interface Sample {
  readonly events: number;
  readonly seconds: number;
}

/** Returns the events per CPU second of one run. */
type Rate = () => number;

function installSplitbrain(): void {
  rmSync(project, { recursive: true, force: true });
  mkdirSync(project, { recursive: true });
  writeFileSync(join(project, 'package.json'), JSON.stringify({ private: true, type: 'module' }));
  execFileSync('npm', ['pack', '--silent', '--pack-destination', project]);
  execFileSync('npm', ['install', '--silent', `./splitbrain-${version}.tgz`], { cwd: project, stdio: 'inherit' });
  for (const file of WORKLOAD_FILES) cpSync(join('bench', file), join(project, basename(file)));
}

function installPeers(): void {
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
function splitbrain(seeds: number, scenario: string, ...args: readonly string[]): Readonly<Record<string, Rate>> {
  const binary = join(project, 'node_modules/splitbrain/bin/splitbrain.js');
  const run = [process.execPath, binary, 'run', join(project, scenario), ...args, '--jobs', '1', '--reporter', 'json'];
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
    ...splitbrain(1, 'ping.yaml'),
    madsim: rust('madsim', 'ping', '1000000', '1'),
    turmoil: rust('turmoil', 'ping', '1000000', '1'),
    'SIM.JS': simjs('ping'),
  },
  register: {
    ...splitbrain(1, 'relay.yaml', '--set', 'run.for=640s'),
    madsim: rust('madsim', 'register', '1000000', '1'),
    turmoil: rust('turmoil', 'register', '250000', '1'),
    'SIM.JS': simjs('register'),
  },
  raft: {
    ...splitbrain(50, 'raft.yaml'),
    madsim: rust('madsim', 'raft', '10', '100'),
    turmoil: rust('turmoil', 'raft', '10', '30'),
  },
};

installSplitbrain();
installPeers();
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
