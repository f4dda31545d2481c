import { spawnSync } from 'node:child_process';
import { appendFileSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { costLines } from '../../.ci/runner/costs.js';
import { digestOfRun, Journal } from '../../.ci/runner/journal.js';
import { directoryWith, root, temporaryDirectory } from '../cli/binary.ts';
import type { FileResult } from './record-results.ts';
import { repositoryWith, write } from './repository.ts';

const HOUR_MS = 3_600_000;

function resultOf(file: string, changes: Partial<FileResult> = {}): FileResult {
  return { file, passed: 1, failed: 0, cpuSeconds: 1, endedAtMs: Date.now(), isReusable: true, ...changes };
}

describe('the digest of a run', () => {
  const FILES = { '.gitignore': 'out\nnode_modules\n', 'a.ts': 'a', 'node_modules/.package-lock.json': '{}' };

  it.each<[string, (directory: string) => void]>([
    ['an edit', (directory) => write(directory, 'a.ts', 'b')],
    ['an edit that was undone', (directory) => utimesSync(join(directory, 'a.ts'), 1, 1)],
    ['a new file', (directory) => write(directory, 'b.ts', '')],
    ['a removed file', (directory) => rmSync(join(directory, 'a.ts'))],
    ['an installation', (directory) => write(directory, 'node_modules/.package-lock.json', '[]')],
  ])('changes with %s', (_kind, change) => {
    const directory = repositoryWith(FILES);
    const before = digestOfRun(directory, [], {});
    change(directory);
    expect(digestOfRun(directory, [], {})).not.toBe(before);
  });

  it('changes with the arguments and the size of the tests, but not with output or another terminal', () => {
    const directory = repositoryWith(FILES);
    const before = digestOfRun(directory, [], {});
    expect(digestOfRun(directory, ['quick'], {})).not.toBe(before);
    expect(digestOfRun(directory, [], { TEST_SIZE: 'full' })).not.toBe(before);
    write(directory, 'out', '');
    expect(digestOfRun(directory, [], { WINDOWID: '2' })).toBe(before);
  });

  it('never repeats outside a Git repository', () => {
    const directory = directoryWith({ '.git': 'not a repository' });
    expect(digestOfRun(directory, [], {})).not.toBe(digestOfRun(directory, [], {}));
  });
});

describe('a run resumes', () => {
  function interruptedRun(...results: FileResult[]): string {
    const directory = temporaryDirectory();
    const lines = results.map((result) => `${JSON.stringify(result)}\n`);
    appendFileSync(new Journal(directory, 'digest').path, `${lines.join('')}{"file":"cut`);
    return directory;
  }

  it('with the recent passes of the same digest, and keeps their counts', () => {
    const pass = resultOf('pass', { passed: 7 });
    const directory = interruptedRun(pass, resultOf('old', { endedAtMs: Date.now() - 13 * HOUR_MS }));
    expect([...new Journal(directory, 'other').resumed]).toEqual([]);
    const journal = new Journal(directory, 'digest');
    expect([...journal.resumed]).toEqual(['pass']);
    expect(journal.results()).toEqual([pass]);
  });

  it('with nothing after a completed run', () => {
    const directory = interruptedRun(resultOf('pass'));
    new Journal(directory, 'digest').remove();
    expect([...new Journal(directory, 'digest').resumed]).toEqual([]);
  });

  /** Runs Vitest with the reporter on these test files, and returns those that a second run would skip. */
  function resumedAfter(tests: Readonly<Record<string, string>>): readonly string[] {
    const directory = directoryWith(tests);
    const reporter = JSON.stringify(join(import.meta.dirname, 'record-results.ts'));
    const journal = new Journal(directory, 'digest');
    const path = JSON.stringify(journal.path);
    const config = `import { recordResults } from ${reporter};
      export default { test: { globals: true, isolate: false, maxWorkers: 1, reporters: [recordResults(${path})] } };`;
    write(directory, 'vitest.config.mjs', config);
    spawnSync(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), 'run'], { cwd: directory });
    expect(journal.results()).toHaveLength(Object.keys(tests).length);
    return [...new Journal(directory, 'digest').resumed];
  }

  it('only with files in which every test and hook has passed', () => {
    const resumed = resumedAfter({
      'pass.test.js': "it('a', () => {});",
      'fail.test.js': "it('a', () => {}); it('b', () => expect(1).toBe(2));",
      'skip.test.js': "it('a', () => {}); it.skip('b', () => {});",
      'hook.test.js': "it('a', () => {}); afterAll(() => expect(1).toBe(2));",
      'syntax.test.js': '(',
    });
    expect(resumed).toEqual(['pass.test.js']);
  });

  it('with nothing after an unhandled error', () => {
    const resumed = resumedAfter({
      'pass.test.js': "it('a', () => {});",
      'stray.test.js':
        "it('a', () => new Promise((done) => { Promise.reject(new Error('stray')); setTimeout(done); }));",
    });
    expect(resumed).toEqual([]);
  });
});

it('the list of costs names a file over its budget, even if it is not among the costliest', () => {
  const costly = Array.from({ length: 20 }, (_, index) => resultOf(`costly-${index}`, { cpuSeconds: 100 }));
  const listed = Object.fromEntries(costly.map(({ file }) => [file, 100]));
  const lines = costLines([resultOf('cheap'), resultOf('grown', { cpuSeconds: 31 }), ...costly], {
    ...listed,
    grown: 5,
  });
  expect(lines.slice(-2)).toEqual(['  100.0 s  costly-19', '   31.0 s  grown (over its budget of 30 s)']);
});
