// Makes small changes to a copy of the source, and prints those that no test catches:
//   node scripts/mutate.js [TARGET | FILE …] [--seed N] [--sample N] [--tests FILE] [--budget SECONDS]
// The targets are `verdicts` (the default), `checkers` and `protocols`. mutation/targets.ts lists their files and tests.
// Files may be globs, and `--tests` may be repeated. `--budget` limits the CPU time of the tests that are chosen for
// one mutant. After an interruption, the same command continues.
// Modules are loaded only once, so a mutant in a callback that runs only during loading always survives.
import { parseArgs } from 'node:util';
import { root, withLibrary } from './library.js';
import { wholeNumber } from './run-report.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    sample: { type: 'string', default: '300' },
    tests: { type: 'string', multiple: true },
    budget: { type: 'string', default: '5' },
  },
});
const options = {
  sources: positionals.length > 0 ? positionals : undefined,
  tests: values.tests,
  seed: wholeNumber(values.seed, '--seed'),
  sample: wholeNumber(values.sample, '--sample'),
  budget: wholeNumber(values.budget, '--budget'),
};

const { testMutants } = await withLibrary("export * from './scripts/mutation/main.js';", (library) => library);
try {
  await testMutants(root, options);
} catch (error) {
  console.error(error.message);
  process.exitCode = 2;
}
