// Runs the benchmarks in bench/: `npm run bench` for all of them, or `npm run bench -- checkers` for one. `--json`
// prints JSON, and `--against COMMIT` interleaves this build with that of another commit. The figures are for
// comparisons on one machine, and no test depends on them.
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { buildOf } from './build-of.js';
import { root } from './root.js';

const all = readdirSync(join(root, 'bench'))
  .filter((name) => name.endsWith('.ts'))
  .map((name) => name.slice(0, -'.ts'.length));
const usage = `npm run bench -- [${all.join(' | ')}] [--json] (default: all benchmarks), or
npm run bench -- --against COMMIT [row filters]. See bench/README.md.`;

/** The commits of versions 0.1.0 and 0.2.0. */
const RELEASES = ['c4f7044', 'ecdfa0e'];

/** Returns the benchmark modules to run, with their arguments. */
function asked() {
  const options = { against: { type: 'string' }, json: { type: 'boolean' }, help: { type: 'boolean' } };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  if (values.help) {
    console.log(usage);
    process.exit();
  }
  if (values.against !== undefined) {
    execFileSync(process.execPath, ['scripts/build.js'], { cwd: root, stdio: 'inherit' });
    return [['lib/against', buildOf(values.against), ...positionals]];
  }
  const unknown = positionals.filter((name) => !all.includes(name));
  if (unknown.length > 0) throw new Error(`There is no benchmark ${unknown.join(', ')}.`);
  const builds = (name) => (name === 'targets' ? RELEASES.map((commit) => buildOf(commit)) : []);
  // The other simulators and the servers have to be installed, so they run only on request.
  return (positionals.length > 0 ? positionals : all.filter((name) => !['peers', 'etcd', 'native'].includes(name))).map(
    (name) => [name, ...builds(name), ...(values.json ? ['--json'] : [])],
  );
}

let chosen;
try {
  chosen = asked();
} catch (error) {
  console.error(`${error.message}\n${usage}`);
  process.exit(2);
}

// Use the same young generation size as the workers.
const engine = ['--expose-gc', '--max-semi-space-size=32'];

for (const [name, ...args] of chosen) {
  if (!args.includes('--json')) console.log(`\n${basename(name)}`);
  const file = join(root, 'bench', `${name}.ts`);
  const answer = spawnSync(process.execPath, [...engine, file, ...args], { cwd: root, stdio: 'inherit' });
  if (answer.status !== 0) process.exitCode = 1;
  if (answer.signal !== null) break;
}
