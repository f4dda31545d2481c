// @ts-check
// Runs the commands of `.ci/run`, and counts their verdicts.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

const FAILURE_LINE = /^ *(FAIL|AssertionError|Error:|TypeError|RangeError|error)/;
const FAILURE_LINES_SHOWN = 40;
const LAST_LINES_SHOWN = 150;

export class Stages {
  passed = 0;
  failed = 0;
  /** A directory that lasts as long as this process. */
  scratch = mkdtempSync(join(tmpdir(), 'splitbrain-ci-'));
  /** @type {import('node:child_process').ChildProcess[]} */
  #children = [];

  constructor() {
    process.once('exit', () => rmSync(this.scratch, { recursive: true, force: true }));
    for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
      process.once(signal, () => {
        for (const child of this.#children) child.kill(signal);
        console.log('Interrupted. Repeat the command to resume.');
        process.exit(128 + constants.signals[signal]);
      });
    }
  }

  /**
   * Runs a command and prints its verdict. The output is printed only if the command fails.
   * @param {string} name
   * @param {readonly [string, ...string[]]} command
   * @param {NodeJS.ProcessEnv} [variables]
   */
  async run(name, [program, ...args], variables = {}) {
    const startMs = performance.now();
    // A pipe would stay open as long as any server that the command has left running.
    const log = join(this.scratch, `${this.#children.length}.log`);
    const output = openSync(log, 'a');
    const child = spawn(program, args, { env: { ...process.env, ...variables }, stdio: ['ignore', output, output] });
    this.#children.push(child);
    closeSync(output);
    const [code, cause] = await once(child, 'exit').catch((error) => [null, error.message]);
    if (code === 0) {
      this.passed += 1;
      console.log(`ok      ${name} (${Math.round((performance.now() - startMs) / 1000)} s)`);
    } else {
      this.fail(`${name} (${cause ?? `exit code ${code}`})\n${excerptOf(readFileSync(log, 'utf8'))}`);
    }
  }

  /** @param {string} text */
  fail(text) {
    this.failed += 1;
    console.log(`FAILED  ${text}`);
  }
}

/**
 * Lists the failures first, then the end of the output, which has the details.
 * @param {string} output
 */
function excerptOf(output) {
  const lines = stripVTControlCharacters(output).split('\n');
  const failures = [...new Set(lines.filter((line) => FAILURE_LINE.test(line)))].sort();
  return [...failures.slice(0, FAILURE_LINES_SHOWN), '', ...lines.slice(-LAST_LINES_SHOWN)].join('\n');
}
