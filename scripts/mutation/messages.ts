// The script sends requests to a Vitest process, whose main thread passes them to the thread that runs the tests.

export const CHANNEL = 'mutation';

export interface Request {
  readonly file: string;
  /** The IDs of the tests to run, up to the first failure. The default is to run all tests. */
  readonly tests?: readonly string[];
  readonly mutant?: string;
  /** The CPU seconds after which the process ends itself. */
  readonly limit: number;
}

export interface TestResult {
  readonly id: string;
  readonly name: string;
  readonly hasPassed: boolean;
  readonly seconds: number;
  readonly reached: readonly string[];
}

export interface Response {
  readonly hasPassed: boolean;
  readonly seconds: number;
  readonly tests: readonly TestResult[];
  /** The mutants that the file reached outside its tests, and that may therefore affect any of them. */
  readonly reached: readonly string[];
}

export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
