/** The part of a test in which Vitest's `resolves` and `rejects` record their assertions. */
interface Test {
  readonly promises: Promise<unknown>[];
  /** Each throws if its assertion has not been awaited. */
  readonly onFinished: (() => void)[];
}

/** Set while the body of a simulation runs. */
export let runningTest: Test | null = null;

/** As Vitest does, waits for the assertions that the body has started, and then fails if it has not awaited one. */
export async function runAsTest(body: () => unknown): Promise<void> {
  const test: Test = { promises: [], onFinished: [] };
  runningTest = test;
  await body();
  await Promise.all(test.promises);
  runningTest = null;
  for (const check of test.onFinished) check();
}
