// Makes small changes to a copy of the source, and prints those that no test catches:
//   node scripts/mutate.js --help
// Modules are loaded only once, so a mutant in a callback that runs only during loading always survives.
import { parseArgs } from 'node:util';
import { testMutants } from './mutation/main.ts';
import { root } from './root.js';
import { wholeNumber } from './run-report.js';

const USAGE = `Usage: npm run mutate -- [TARGET | FILE ...] [OPTION ...]

Makes small changes to a copy of the source, and prints those that no test catches.
After an interruption, the same command continues.

The targets are verdicts (the default), checkers, liveness, linearizability and protocols.
scripts/mutation/targets.ts lists their files and tests. A FILE may be a glob.

  --sample N        Try at most N mutants (default: 300)
  --seed N          Draw another sample (default: 1)
  --tests FILE      Use these tests instead of the target's; may be repeated
  --budget SECONDS  Limit the CPU time of the tests for one mutant (default: 5)
  -h, --help        Print this text`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    sample: { type: 'string', default: '300' },
    tests: { type: 'string', multiple: true },
    budget: { type: 'string', default: '5' },
    help: { type: 'boolean', short: 'h' },
  },
});
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}

const options = {
  sources: positionals.length > 0 ? positionals : undefined,
  tests: values.tests,
  seed: wholeNumber(values.seed, '--seed'),
  sample: wholeNumber(values.sample, '--sample'),
  budget: wholeNumber(values.budget, '--budget'),
};

try {
  await testMutants(root, options);
} catch (error) {
  console.error(error.message);
  process.exitCode = 2;
}
