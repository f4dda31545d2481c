import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { languages } from '../../src/cli/languages.ts';
import { usePythonWithoutWrapper, useUnoptimisedRust } from '../programs/toolchains.ts';
import { splitbrain, temporaryDirectory } from './binary.ts';

usePythonWithoutWrapper();
useUnoptimisedRust();

/** The formatter check for each language. It prints nothing if the source is formatted correctly. */
const formatters: Readonly<Record<string, string>> = {
  go: 'gofmt -l .',
  rust: 'rustfmt --check --edition 2024 src/main.rs',
};

/** A call of `report` in each language, which follows the starter's call of `becomes` (`$&`). */
const reports: Readonly<Record<string, string>> = {
  python: "$&; node.report({'observe': 'vote', 'epoch': 7, 'candidate': 'n2'})",
  javascript: "{ $&; node.report({ observe: 'vote', epoch: 7, candidate: 'n2' }); }",
  go: '$&; node.Report(node.Body{"observe": "vote", "epoch": 7, "candidate": "n2"})',
  rust: '{ $&; node.report(json!({"observe": "vote", "epoch": 7, "candidate": "n2"})) }',
  java: '{ $&; node.report(Map.of("observe", "vote", "epoch", 7, "candidate", "n2")); }',
};

describe.each(Object.keys(languages))('the library for %s', (language) => {
  it('runs the output of `new` deterministically, and reports observations', { timeout: 600_000 }, () => {
    const directory = temporaryDirectory();
    const { code, stderr } = splitbrain(['new', 'store', '--language', language], { directory });
    expect([code, stderr]).toEqual([0, expect.stringContaining('npx splitbrain run store.yaml')]);
    const place = { directory: join(directory, 'store') };
    const { compile, files } = languages[language]!;
    const formatter = formatters[language];
    if (formatter !== undefined)
      expect(spawnSync(formatter, { shell: true, cwd: place.directory, encoding: 'utf8' }).stdout).toBe('');
    const main = join(place.directory, files.find((file) => /main\./i.test(file))!);
    writeFileSync(main, readFileSync(main, 'utf8').replace(/node\.becomes\(.*?\);?/i, reports[language]!));
    if (compile !== null) expect(spawnSync(compile, { shell: true, cwd: place.directory }).status).toBe(0);
    // The first seed is rerun twice for comparison.
    // `hunt` duplicates messages, so the starter must tolerate duplicates.
    const overrides = ['run.for=3s', 'network.duplicate=50%', 'clients.keys=1'].flatMap((each) => ['--set', each]);
    const run = splitbrain(['run', 'store.yaml', '--quiet', '--seed', '1', ...overrides], place);
    expect(run).toMatchObject({ code: 0, stdout: '✔ PASS  store  1 of 1 seed\n' });
    const brief = ['run.for=100ms', 'run.settle=0s', 'faults=[]', 'expect={}'].flatMap((each) => ['--set', each]);
    const { stdout } = splitbrain(['replay', 'store.yaml', '--seed', '1', ...brief], place);
    expect(stdout).toContain('votes for n2 in epoch 7');
  });
});
