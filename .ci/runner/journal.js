// @ts-check
// Keeps the result of each test file until the run has completed, so that an interrupted run can resume.
import { createHash, randomUUID } from 'node:crypto';
import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { sourceFiles } from './files.js';

/** @typedef {import('../../test/ci/record-results.ts').FileResult} FileResult */

/** The variables that change what the tests do, or which programs they find. */
const VARIABLES = /^(PATH|BROWSER_PATH|TZ|LANG|LC_\w+|(TEST|RECORD|SPLITBRAIN|NODE|VITEST|CGO)_\w+|GO[A-Z]+)$/;

/** The digest does not cover the machine's own programs, so old results expire. */
const MAX_AGE_MS = 12 * 3_600_000;

/**
 * Returns a digest of what any test can depend on. It includes modification times, because a file that was edited and
 * restored during a run may have been tested in its edited state.
 * @param {string} root
 * @param {readonly string[]} args the arguments of the run
 * @param {NodeJS.ProcessEnv} environment
 */
export function digestOfRun(root, args, environment) {
  const variables = Object.entries(environment).filter(([name]) => VARIABLES.test(name));
  const hash = createHash('sha256').update(JSON.stringify([args, process.version, variables.sort()]));
  try {
    for (const file of [...sourceFiles(root), 'node_modules/.package-lock.json']) {
      const stats = lstatSync(join(root, file), { throwIfNoEntry: false });
      hash.update(JSON.stringify([file, stats?.size, stats?.mode, stats?.mtimeMs]));
      if (stats?.isFile()) hash.update(readFileSync(join(root, file)));
    }
  } catch {
    // Without Git there is no list of files, so no run resumes.
    hash.update(randomUUID());
  }
  return hash.digest('hex').slice(0, 32);
}

/** A file with one `FileResult` on each line. The reporter in test/ci/record-results.ts appends to it. */
export class Journal {
  /**
   * Keeps the reusable results of an interrupted run with the same digest.
   * @param {string} root
   * @param {string} digest
   */
  constructor(root, digest, nowMs = Date.now()) {
    this.path = join(root, '.builds', 'ci', `${digest}.jsonl`);
    const isFresh = (/** @type {FileResult} */ { endedAtMs }) => nowMs - endedAtMs < MAX_AGE_MS;
    const kept = this.results().filter((result) => result.isReusable && isFresh(result));
    /** The files that need not run again. */
    this.resumed = new Set(kept.map(({ file }) => file));
    mkdirSync(dirname(this.path), { recursive: true });
    writeFileSync(this.path, kept.map((result) => `${JSON.stringify(result)}\n`).join(''));
  }

  /** @returns {FileResult[]} the last result of each file */
  results() {
    if (lstatSync(this.path, { throwIfNoEntry: false }) === undefined) return [];
    // An interruption may have cut off the last line.
    const lines = readFileSync(this.path, 'utf8').split('\n').slice(0, -1);
    const results = lines.map((line) => JSON.parse(line));
    return [...new Map(results.map((result) => [result.file, result])).values()];
  }

  /** Makes the next run start from the beginning. */
  remove() {
    rmSync(this.path, { force: true });
  }
}
