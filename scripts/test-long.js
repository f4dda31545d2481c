// Runs a suite that is too slow for every commit, or that needs programs other than Node:
// `npm run test:long -- NAME [vitest options]`. Test files read the name from `process.env.MODE`.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** The suites by name: a description, then the test files. */
const suites = {
  async: ['bugs in npm packages; installs them from the registry', 'test/platform/async/examples.test.ts'],
  checkpoints: ['the optimal checkpoint interval, from 5,000 virtual days', 'test/fidelity/checkpointing.test.ts'],
  composition: ['every pair of faults, with 50 seeds each', 'test/faults/composition.test.ts'],
  counts: ['published state counts of up to a million states', 'test/explorer'],
  detectors: ['failure detectors against published formulas', 'test/fidelity/detectors.test.ts'],
  extended: ['the slow tests that CI leaves out', '--project=extended'],
  faults: ['every seed of the bundled fault scenarios', 'test/faults/bundled-scenarios.test.ts'],
  fidelity: ["Raft's election times against the paper", 'test/fidelity/raft.test.ts'],
  gate: ['the error rates of `compare`, from 30,000 seeds', 'test/fidelity/baseline-gate.test.ts'],
  labs: ['typical student bugs, and reference solutions on more seeds', 'test/platform/labs'],
  languages: [
    'nodes in every language that is installed',
    'test/cli/languages.test.ts',
    'test/cli/etcd.test.ts',
    'test/docs/any-language.test.ts',
    'test/platform/wasm',
  ],
  lessons: ['every lesson from start to end, in a browser', 'test/page/lesson.test.ts'],
  narration: ['captions and timelines of every bundled scenario against its trace', 'test/report/narration'],
  oracle: ['the linearizability checker against brute force', 'test/checkers/linearizability/oracle.test.ts'],
  pages: [
    'the pictures of all bundled scenarios; layout and accessibility of all pages',
    'test/page/pictures.test.ts',
    'test/page/layout.test.ts',
  ],
  queues: ['the load balancer against queueing theory', 'test/fidelity/load-balancer.test.ts'],
  slurm: ['a sweep and a hunt as job arrays on a local Slurm (Debian)', 'test/integration/slurm.test.ts'],
  'transactions-oracle': ['the transaction checker against brute force', 'test/checkers/transactions/oracle.test.ts'],
};

const [name = '', ...options] = process.argv.slice(2);
if (!Object.hasOwn(suites, name)) {
  if (name !== '') console.error(`Unknown suite '${name}'.`);
  console.error('Usage: npm run test:long -- NAME [vitest options]\n');
  for (const [each, [description]] of Object.entries(suites)) console.error(`  ${each.padEnd(21)}${description}`);
  process.exit(2);
}

const cwd = fileURLToPath(new URL('..', import.meta.url));
const [, ...files] = suites[name];
for (const args of [
  ['scripts/build.js'],
  ['node_modules/vitest/vitest.mjs', 'run', ...files, '--mode', name, ...options],
]) {
  const { status } = spawnSync(process.execPath, args, { cwd, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
