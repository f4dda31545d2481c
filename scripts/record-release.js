// Records the files that users of this release may have stored, so that later versions can be tested against them.
// `node scripts/record-release.js` writes test/released/VERSION once. See CONTRIBUTING.md for when to run it.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultRegistry, loadScenarios, runSeed, version } from '../dist/index.js';
import { root, withLibrary } from './library.js';
import { ReleaseRecords } from './release-records.js';

const records = new ReleaseRecords(join(root, 'test', 'released'));
const release = join(records.directory, version);
const files = join(release, 'files');
if (existsSync(files)) {
  console.error(`${files} already exists, and release records are never changed. Did you bump the version?`);
  process.exit(2);
}
mkdirSync(files, { recursive: true });

function run(args) {
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
  return spawnSync(process.execPath, [join(root, 'bin', 'splitbrain.js'), ...args], {
    cwd: files,
    env,
    encoding: 'utf8',
  });
}

/** Splits a command line into arguments, respecting double quotes. */
function words(command) {
  return [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare);
}

/** Returns the text of every bundled scenario, and the trace hash of seed 1 for each variant. */
function gallery() {
  const names = readdirSync(join(root, 'scenarios'), { recursive: true }).map((name) => name.replaceAll('\\', '/'));
  const yaml = names.filter((name) => name.endsWith('.yaml')).sort();
  return Object.fromEntries(
    yaml.map((file) => {
      const text = readFileSync(join(root, 'scenarios', file), 'utf8');
      const { scenarios } = loadScenarios({ file, text, registry: defaultRegistry() });
      const hashes = scenarios.map((scenario) => [scenario.variant ?? '', runSeed(scenario, 1).result.hash]);
      return [file, { hashes: Object.fromEntries(hashes), text }];
    }),
  );
}

/** Returns every command and its options, as listed by `--help`. */
function flags() {
  const namesIn = (help, pattern) => [...new Set([...help.matchAll(pattern)].map(([, name]) => name))];
  const commands = namesIn(run(['--help']).stdout, /^ {2}([a-z]+) (?=.* {2})/gm).filter(
    (name) => name !== 'splitbrain',
  );
  const options = (command) => namesIn(run([command, '--help']).stdout, /^ +(?:-\w, )?(--[a-z-]+)/gm);
  return Object.fromEntries(commands.filter((name) => name !== 'help').map((name) => [name, options(name)]));
}

/** Writes the example files that protocol authors start from, and returns the commands that run them. */
async function writeProtocolFiles() {
  const page = ['protocols/your-own-protocol.md', 'reference/node-api.md']
    .map((name) => readFileSync(join(root, 'docs', name), 'utf8'))
    .join('\n');
  const commands = [];
  const folder = {
    write: (name, text) => writeFileSync(join(files, name), text),
    run(command) {
      const runsFileOfPage = command.startsWith('npx splitbrain ') && !command.includes('node_modules/');
      if (runsFileOfPage) commands.push(command.slice('npx splitbrain '.length));
      return '';
    },
  };
  await withLibrary("export { follow } from './test/docs/page.ts';", ({ follow }) => follow(page, folder));
  // This example deliberately does not compile.
  rmSync(join(files, 'misspelled.ts'));
  return commands;
}

const protocolCommands = await writeProtocolFiles();
writeFileSync(join(files, 'tsconfig.json'), readFileSync(join(root, 'test/released/0.1.0/files/tsconfig.json')));
const example = 'raft/leader-crash.yaml';
writeFileSync(join(files, 'leader-crash.yaml'), readFileSync(join(root, 'scenarios', example)));
const unsafe = join(root, 'scenarios', 'primary-backup', 'paused-primary-unfenced.yaml');

// Record the output files of a run.
run(['run', 'leader-crash.yaml', '--seeds', '1..6', '--shard', '1/2', '--reporter', 'json=shard-1.json']);
run(['run', 'leader-crash.yaml', '--seeds', '1..6', '--shard', '2/2', '--reporter', 'json=shard-2.json']);
run(['run', 'leader-crash.yaml', '--seeds', '1..10', '--reporter', 'baseline=baseline.json']);
run(['run', 'leader-crash.yaml', '--seed', '1', '--bug', 'vote-not-persisted']);
writeFileSync(
  join(files, 'failure.json'),
  readFileSync(join(files, 'splitbrain-failures', 'raft-leader-crash-1.json')),
);
const short = ['--seed', '1', '--set', 'run.for=3s', '--set', 'run.settle=1s', '--set', 'expect={}'];
run(['run', 'leader-crash.yaml', ...short, '--history', 'history.ndjson', '--trace', 'trace.ndjson']);
run(['run', unsafe, ...short, '--history', 'stale-read.ndjson']);

// Keep only a few trace lines of each kind.
const seen = new Map();
const lines = readFileSync(join(files, 'trace.ndjson'), 'utf8').trimEnd().split('\n');
const kept = lines.filter((line) => {
  const { kind, message } = JSON.parse(line);
  const what = `${kind} ${message?.type}`;
  seen.set(what, (seen.get(what) ?? 0) + 1);
  return seen.get(what) <= 2;
});
writeFileSync(join(files, 'trace.ndjson'), `${kept.join('\n')}\n`);

const commands = [
  ...protocolCommands,
  'replay failure.json --until 200ms',
  'merge shard-1.json shard-2.json --quiet',
  'compare baseline.json baseline.json',
  'check history.ndjson --model register',
  'check stale-read.ndjson --model register',
];
// Skip commands that are rejected, because a later release may accept them. Skip TypeScript, which older Node versions
// cannot load.
const answers = commands
  .map((command) => ({ command, code: run(words(command)).status }))
  .filter(({ command, code }) => code !== 2 && !command.includes('typed'));
rmSync(join(files, 'splitbrain-failures'), { recursive: true, force: true });

records.write(version, 'gallery.json', gallery());
records.write(version, 'commands.json', { options: flags(), answers });
records.removeCopies(version);
console.log(`${release}: commit it with the release.`);
