import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { languages } from '../../src/platform/hosts/programs/languages.js';
import { splitbrain, temporaryDirectory } from './binary.js';

/** `npm run test:long -- languages` compiles and runs the libraries of all languages that this machine has. */
const all = process.env.MODE === 'languages';
/** The formatter check for each language. It prints nothing if the source is formatted correctly. */
const formatters: Readonly<Record<string, string>> = {
  go: 'gofmt -l .',
  rust: 'rustfmt --check --edition 2021 src/main.rs',
};
const tools: Readonly<Record<string, readonly string[]>> = {
  python: ['python3', '--version'],
  javascript: ['node', '--version'],
  go: ['go', 'version'],
  rust: ['cargo', '--version'],
  java: ['javac', '-version'],
};

describe.each(Object.keys(languages))('the library for %s', (language) => {
  const [tool = '', ...args] = tools[language]!;
  const isThere = process.platform !== 'win32' && spawnSync(tool, args).status === 0;

  it.skipIf(!isThere || !(all || language === 'javascript'))('runs the output of `new` deterministically', () => {
    const directory = temporaryDirectory();
    const { code, stderr } = splitbrain(['new', 'store', '--language', language], { directory });
    expect([code, stderr]).toEqual([0, expect.stringContaining('npx splitbrain run store.yaml')]);
    const place = { directory: join(directory, 'store') };
    const { compile } = languages[language]!;
    const formatter = formatters[language];
    if (formatter !== undefined)
      expect(spawnSync(formatter, { shell: true, cwd: place.directory, encoding: 'utf8' }).stdout).toBe('');
    if (compile !== null) expect(spawnSync(compile, { shell: true, cwd: place.directory }).status).toBe(0);
    // The first seed is rerun twice for comparison.
    // `hunt` duplicates messages, so the starter must tolerate duplicates.
    const overrides = ['run.for=3s', 'network.duplicate=50%', 'clients.keys=1'].flatMap((each) => ['--set', each]);
    const run = splitbrain(['run', 'store.yaml', '--quiet', '--seed', '1', ...overrides], place);
    expect(run).toMatchObject({ code: 0, stdout: '✔ PASS  store  1 of 1 seed\n' });
  });
});
