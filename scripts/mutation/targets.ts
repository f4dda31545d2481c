/** The code in which a small mistake would give a wrong verdict. */
export const SOURCES = [
  'src/verdicts/*.ts',
  'src/runner/verdict/*.ts',
  'src/runner/extra-time/*.ts',
  'src/runner/reruns/*.ts',
  'src/runner/phases/give-extra-time.ts',
  'src/programs/checks/restarts.ts',
  'src/programs/checks/unfinished-tests.ts',
  'src/runner/checks/expectations.ts',
  'src/runner/checks/expectation-outcome.ts',
  'src/runner/checks/eventually.ts',
  'src/runner/liveness/deadline.ts',
  'src/features/compare/*.ts',
  'src/report/baseline/dictated-time.ts',
  'src/metrics/availability/*.ts',
  'src/metrics/leadership/*.ts',
  'src/sim/disk/*.ts',
  'src/programs/os/fs/*.ts',
];

/** The tests of that code. A test that starts the binary cannot catch a mutant, because dist/ is not mutated. */
export const TESTS = [
  'test/runner/**/!(hunt.long|shrink.long).test.ts',
  'test/metrics/**/!(*.isolated).test.ts',
  'test/programs/os/fs/*.test.ts',
  'test/sim/**/*.test.ts',
  'test/report/!(*.isolated).test.ts',
  'test/faults/{aimed,backup,deploy,disk-sync-time,injector,torn}.test.ts',
  'test/compare/*.test.ts',
  'test/platform/compare.long.test.ts',
  'test/integration/{blind-spots,requests}.long.test.ts',
];
