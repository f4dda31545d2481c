import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { languages } from '../../src/platform/hosts/programs/languages.js';
import { splitbrain, temporaryDirectory } from './binary.js';

/** The formatter check for each language. It prints nothing if the source is formatted correctly. */
const formatters: Readonly<Record<string, string>> = {
  go: 'gofmt -l .',
  rust: 'rustfmt --check --edition 2021 src/main.rs',
};

describe.each(Object.keys(languages))('the library for %s', (language) => {
  it('runs the output of `new` deterministically', { timeout: 600_000 }, () => {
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
