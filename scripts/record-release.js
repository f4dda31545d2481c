// Records what users of this release may have written or stored, so that later versions can be tested against it.
// `node scripts/record-release.js` writes test/released/stored/VERSION once, and replaces test/released/programs.
// See CONTRIBUTING.md for when to run it.
import { spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { version } from '../dist/index.js';
import { follow } from '../test/docs/page.ts';
import { root } from './root.js';

const stored = join(root, 'test', 'released', 'stored', version);
const programs = join(root, 'test', 'released', 'programs');
const FAILURES = 'splitbrain-failures';
const REFUSED = 2;

/** Runs a command line in a directory. Double quotes enclose an argument with spaces. */
function run(command, cwd) {
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
  const words = [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare);
  return spawnSync(process.execPath, [join(root, 'bin', 'splitbrain.js'), ...words], { cwd, env, encoding: 'utf8' });
}

function recordStoredFiles() {
  mkdirSync(stored);
  copyFileSync(join(root, 'scenarios', 'raft', 'leader-crash.yaml'), join(stored, 'leader-crash.yaml'));
  const saveArtifact = (command, name) => {
    rmSync(join(stored, FAILURES), { recursive: true, force: true });
    run(command, stored);
    renameSync(join(stored, FAILURES, readdirSync(join(stored, FAILURES))[0]), join(stored, name));
  };
  saveArtifact('run leader-crash.yaml --seed 1 --bug vote-not-persisted', 'failure.json');
  saveArtifact('explore paxos/intro --bug accept-unchecked', 'schedule.json');
  const short = '--seed 1 --set run.settle=1s';
  for (const command of [
    'run leader-crash.yaml --seeds 1..6 --shard 1/2 --reporter json=shard-1.json',
    'run leader-crash.yaml --seeds 1..6 --shard 2/2 --reporter json=shard-2.json',
    'run leader-crash.yaml --seeds 1..10 --reporter baseline=baseline.json',
    'run leader-crash.yaml --seeds 1..2 --reporter json=report.json',
    'run leader-crash.yaml --seed 1 --bug vote-not-persisted --keep regressions',
    `run leader-crash.yaml ${short} --set run.for=6s --history history.ndjson --trace trace.ndjson`,
    `run primary-backup/paused-primary-unfenced ${short} --history stale-read.ndjson`,
    'hunt paxos --bug accept-unchecked --seeds 8 --bail --corpus corpus',
    'hunt paxos --seeds 4 --corpus corpus',
  ]) {
    const { status, stderr } = run(command, stored);
    if (status === REFUSED) throw new Error(`splitbrain ${command} was refused:\n${stderr}`);
  }
  shortenTrace(join(stored, 'trace.ndjson'));
  rmSync(join(stored, FAILURES), { recursive: true, force: true });
}

/** Keeps two lines of each kind. */
function shortenTrace(file) {
  const seen = new Map();
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const kept = lines.filter((line) => {
    const { kind, message } = JSON.parse(line);
    const what = `${kind} ${message?.type}`;
    seen.set(what, (seen.get(what) ?? 0) + 1);
    return seen.get(what) <= 2;
  });
  writeFileSync(file, `${kept.join('\n')}\n`);
}

async function recordPrograms() {
  for (const name of readdirSync(programs)) if (name !== 'tsconfig.json') rmSync(join(programs, name));
  // A later release may accept a command that this one refuses.
  const answers = (await writeProtocolFiles())
    .map((command) => ({ command, code: run(command, programs).status }))
    .filter(({ code }) => code !== REFUSED);
  rmSync(join(programs, FAILURES), { recursive: true, force: true });
  writeFileSync(join(programs, 'commands.json'), `${JSON.stringify({ options: flags(), answers }, null, 2)}\n`);
}

/** Returns every command and its options, as listed by `--help`. */
function flags() {
  const namesIn = (help, pattern) => [...new Set([...help.matchAll(pattern)].map(([, name]) => name))];
  const commands = namesIn(run('--help', root).stdout, /^ {2}([a-z]+) (?=.* {2})/gm).filter(
    (name) => name !== 'splitbrain' && name !== 'help',
  );
  const options = (command) => namesIn(run(`${command} --help`, root).stdout, /^ +(?:-\w, )?(--[a-z-]+)/gm);
  return Object.fromEntries(commands.map((name) => [name, options(name)]));
}

/** Writes the example files that protocol authors start from, and returns the commands that run them. */
async function writeProtocolFiles() {
  const page = ['protocols/your-own-protocol.md', 'reference/node-api.md']
    .map((name) => readFileSync(join(root, 'docs', name), 'utf8'))
    .join('\n');
  const commands = [];
  const folder = {
    write: (name, text) => writeFileSync(join(programs, name), text),
    run(command) {
      const runsFileOfPage = command.startsWith('npx splitbrain ') && !command.includes('node_modules/');
      if (runsFileOfPage) commands.push(command.slice('npx splitbrain '.length));
      return '';
    },
  };
  await follow(page, folder);
  return commands;
}

if (existsSync(stored)) {
  console.error(`${stored} already exists, and stored files are never changed. Did you bump the version?`);
  process.exit(REFUSED);
}
recordStoredFiles();
await recordPrograms();
console.log('Commit test/released with the release.');
