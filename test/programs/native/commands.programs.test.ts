import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { library, written } from '../../api/built.ts';
import { directoryWith, root, splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { find, isSupported, replayIn, scenario, shell } from './scenarios.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const replay = replayIn(pool);

const oneLine = (text: string) => text.replace(/\s+/g, ' ');
const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

it('the native host is not loaded with the code that every command or every program needs', () => {
  const dist = join(root, 'dist');
  const textOf = (file: string) => readFileSync(file, 'utf8');
  const chunks = readdirSync(join(dist, 'chunks')).map((name) => join(dist, 'chunks', name));
  const having = (text: string) => chunks.filter((file) => textOf(file).includes(text));
  const [host, validation] = [having('memfd_create'), having('is not a Linux executable')];
  expect([host.length, validation.length]).not.toContain(0);
  const loaded = new Set([...['cli', 'worker', 'node'].map((name) => join(dist, `${name}.js`)), ...validation]);
  for (const file of loaded)
    for (const [, path] of textOf(file).matchAll(/^import [^(\n]*"(\.[^"]+)";$/gm))
      loaded.add(join(dirname(file), path!));
  expect(loaded.size).toBeGreaterThan(10);
  expect(host.filter((file) => loaded.has(file))).toEqual([]);
});

describe.runIf(isSupported)('with native nodes', () => {
  /** A kill between the two writes leaves an empty file, which the next start refuses. */
  const rewrite = shell('[ ! -e a ] || [ -s a ] || exit 3; while :; do : > a; sleep 1; echo 1 > a; sleep 1; done');
  const fields = {
    run: { for: '5s', settle: '1s', seeds: '1..6' },
    faults: [{ at: '0.1s..2s', kill: 'n1', for: '1s' }],
  };

  it('the library, shards and any number of jobs give the same runs, and a failure can be shrunk and viewed', async () => {
    const file = scenario(rewrite, fields);
    const directory = dirname(file);
    const runs: RunResult[] = [];
    await library.run(file, { pool, onRun: (run) => runs.push(run) });
    expect(new Set(runs.map(({ verdict }) => verdict))).toEqual(new Set(['pass', 'fail']));
    const reports = temporaryDirectory();
    const shards = [1, 2].map((shard) => {
      const report = join(reports, `${shard}.json`);
      const flags = ['--shard', `${shard}/2`, '--jobs', `${shard}`, '--reporter', `json=${report}`];
      splitbrain(['run', file, ...flags], { directory });
      return report;
    });
    expect(splitbrain(['merge', ...shards, '--reporter', `json=${reports}/all.json`], { directory }).code).toBe(1);
    const outcome = ({ seed, hash, verdict }: RunResult) => [seed, hash, verdict];
    expect(readJson(reports, 'all.json').scenarios[0].runs.map(outcome)).toEqual(runs.map(outcome));

    const artifact = `splitbrain-failures/native-${runs.find(({ verdict }) => verdict === 'fail')!.seed}.json`;
    expect(splitbrain(['shrink', artifact, '--max-runs', '10'], { directory }).stdout).toContain('kill: n1');
    splitbrain(['view', artifact, '--output', `${reports}/page.html`], { directory });
    expect(readFileSync(join(reports, 'page.html'), 'utf8')).toContain('<html');
  });

  it.runIf(find('gcc'))('replay says which libraries differ, and whether the processor and PATH do', () => {
    const files = { 'main.c': 'int code(); int main() { return code(); }' };
    const file = scenario(shell('./main'), { files, protocol: { env: { LD_LIBRARY_PATH: '{scenario}' } } });
    const directory = dirname(file);
    const gcc = (args: string, input = '') =>
      execFileSync('gcc', ['-w', ...args.split(' ')], { cwd: directory, input });
    const buildLibrary = (code: number) => gcc('-shared -o libcode.so -xc -', `int code() { return ${code}; }`);
    buildLibrary(3);
    gcc('main.c -o main -L. -lcode');
    expect(splitbrain(['run', file, '--seed', '1'], { directory }).code).toBe(1);
    const path = join(directory, 'splitbrain-failures/native-1.json');
    const artifact = readJson(path);
    expect(Object.keys(artifact.native.files)).toEqual(
      expect.arrayContaining(
        [/^\/project\/main$/, /^\/project\/libcode\.so$/, /\/libc\.so/, /\/ld-linux/].map((each) =>
          expect.stringMatching(each),
        ),
      ),
    );
    const warningsFor = (native: object | undefined) => {
      writeFileSync(path, JSON.stringify({ ...artifact, native }));
      return oneLine(splitbrain(['replay', path], { directory }).stderr);
    };
    expect(warningsFor(artifact.native)).toBe('');
    expect(warningsFor(undefined)).toBe('');
    buildLibrary(4);
    const warnings = warningsFor({ ...artifact.native, processor: 'Z80' });
    expect(warnings).toContain('have changed since this run was recorded: /project/libcode.so. ');
    expect(warnings).toContain('recorded on the processor Z80');
    const elsewhere = { ...artifact.native, searchPath: '/bin', files: { '/opt/none/sh': '0' } };
    expect(warningsFor(elsewhere)).toContain('recorded with PATH=/bin,');
  });

  it('replay does not mention Go when an executable has changed', () => {
    const file = scenario(['./main'], { files: { main: '#!/bin/sh\nexit 3' } });
    const directory = dirname(file);
    chmodSync(join(directory, 'main'), 0o755);
    splitbrain(['run', file, '--seed', '1'], { directory });
    writeFileSync(join(directory, 'main'), '#!/bin/sh\nexit 4');
    const warnings = oneLine(splitbrain(['replay', 'splitbrain-failures/native-1.json'], { directory }).stderr);
    expect(warnings).toContain("the binary of './main' has changed");
    expect(warnings).not.toContain('Go');
  });

  it('a preparation is cached for later commands, until something that it has looked at changes', () => {
    const prepare = shell(
      `mkdir d; cat input extra > d/z; ls list >> d/z; ln d/z d/a; ln -s z d/m; chmod 640 d/z;
      truncate -s 1M d/hole; head -c 8192 /dev/zero > d/zeros; cat given/* >> d/z`.replaceAll('\n', ''),
    );
    const script = 'echo $(cat d/m); echo more >> d/a; ls -fli --full-time d; du d; cat d/z; exit 3';
    const protocol = { prepare, files: { given: { from: dirname(written({ a: 'given' })) } } };
    const file = scenario(shell(script), { protocol, files: { input: 'one ' } });
    const [directory, cache] = [dirname(file), temporaryDirectory()];
    cpSync(dirname(written({ first: '' })), join(directory, 'list'), { recursive: true });
    const entries = () =>
      readdirSync(join(cache, 'splitbrain/prepared')).map((name) => join(cache, 'splitbrain/prepared', name));
    const stamps = () => entries().map((path) => statSync(path).mtimeMs);
    const output = () =>
      splitbrain(['replay', file, '--seed', '1'], { directory, environment: { XDG_CACHE_HOME: cache } }).stdout;

    const [first, before] = [output(), stamps()];
    expect(first).toContain('one first given');
    expect([output(), stamps()]).toEqual([first, before]);
    truncateSync(entries()[0]!, 100);
    expect(output()).toBe(first);

    writeFileSync(join(directory, 'input'), 'two ');
    expect(output()).toContain('two first given');
    writeFileSync(join(directory, 'extra'), 'new ');
    expect(output()).toContain('two new first given');
    rmSync(join(directory, 'list/first'));
    expect(output()).toContain('two new given');
    writeFileSync(join(protocol.files.given.from, 'a'), 'other');
    expect(output()).toContain('two new other');
  });
});

describe.runIf(isSupported && find('go'))('a Go package', () => {
  const sources = {
    'go.mod': 'module a\n\ngo 1.22\n',
    'main.go': 'package main\n\nimport "runtime"\n\nfunc main() { println(runtime.GOOS, name, &name) }\n',
  };
  const inDirectory = (protocol: object, files: object) => {
    const text = readFileSync(scenario(['.'], { protocol }), 'utf8');
    return join(directoryWith({ 'a.yaml': text, ...sources, ...files }), 'a.yaml');
  };
  const name = 'package main\n\nvar name = "a"\n';

  it('is built for the target of each variant', async () => {
    const file = inDirectory({}, { 'name.go': name });
    const variants = { wasm: {}, native: { 'protocol.target': 'native', 'protocol.cpus': 2 } };
    writeFileSync(file, JSON.stringify({ ...readJson(file), variants }));
    expect((await replay(file, 1, { variant: 'wasm' })).log[0]).toMatch(/^wasip1 a/);
    expect((await replay(file, 1, { variant: 'native' })).log[0]).toMatch(/^linux a/);
  });

  it('that does not compile to WebAssembly runs natively with a note, and repeats in another directory', async () => {
    const [file, copy] = [1, 2].map(() => inDirectory({}, { 'name_linux.go': name })) as [string, string];
    const [first, second] = [await replay(file), await replay(copy)];
    expect(first.log[0]).toMatch(/^linux a/);
    expect([second.log, second.hash]).toEqual([first.log, first.hash]);
    const { code, stdout, stderr } = splitbrain(['validate', file, '--deny-warnings']);
    expect(oneLine(stdout + stderr)).toContain(
      'note: this directory does not compile to WebAssembly, so it runs natively',
    );
    expect(code).toBe(0);
  });

  it.each([
    [{ target: 'wasm' }, 'does not compile with GOOS=wasip1 GOARCH=wasm:'],
    [{}, 'does not compile:'],
  ])('with %j is reported with one line for each error of the compiler', (protocol, heading) => {
    const file = inDirectory(protocol, { 'other.go': 'package main\n\nvar _ = other\n' });
    const { stdout, stderr } = splitbrain(['validate', file]);
    expect(stdout + stderr).toContain(`${heading}\n`);
    expect(stdout + stderr).toMatch(/(\n +\.\/(main|other)\.go:\d+:\d+: undefined: \w+){2}\n/);
  });

  it('is needed for `target`', async () => {
    const file = scenario(shell('true'), { protocol: { target: 'native' } });
    await expect(library.run(file)).rejects.toThrow("'target' applies only to Go packages");
  });
});
