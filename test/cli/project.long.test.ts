import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readProject } from '../../src/operations/load/project/project-file.ts';
import { csvCell } from '../../src/report/reporters/csv.ts';
import { library } from '../api/built.ts';
import { sized } from '../size.ts';
import { binary, directoryWith, splitbrain } from './binary.ts';

const small = 'protocol: raft\nnodes: 3\nrun: { for: 300ms, settle: 2s, seeds: 2 }\n';
const scenarios = {
  'tests/lock.yaml': `scenario: lock\ntags: smoke\n${small}variants: { a: {}, b: { tags: [smoke, slow] } }\n`,
  'tests/later.yaml': `scenario: later\nskip: '=needs a fix'\n${small}`,
  'tests/plain.yaml': `scenario: plain\n${small}`,
};

describe('splitbrain.yaml', () => {
  it('supplies paths and defaults, from any directory below it, and flags win', () => {
    const text =
      '\ufeffscenarios:\r\n  - tests\r\nreporters: { json: out/r.json }\r\noutputDir: out/failures\r\nseeds: [4, 7]\r\njobs:\r\n';
    const withoutSeeds = Object.entries(scenarios).map(([file, each]) => [file, each.replace(', seeds: 2', '')]);
    const directory = directoryWith({ ...Object.fromEntries(withoutSeeds), 'splitbrain.yaml': text });
    const seeds = () =>
      JSON.parse(readFileSync(join(directory, 'out/r.json'), 'utf8')).scenarios[0].runs.map(
        ({ seed }: { seed: number }) => seed,
      );
    expect(splitbrain(['run'], { directory: join(directory, 'tests') }).code).toBe(0);
    expect(seeds()).toEqual([4, 7]);
    const failing = ['--bug', 'quorum-too-small', '--set', 'faults=[{ at: 0s, isolate: n1 }]', '--set', 'run.for=1s'];
    expect(splitbrain(['run', 'tests/plain.yaml', '--seed', '1', ...failing], { directory }).code).toBe(1);
    expect(seeds()).toEqual([1]);
    expect(existsSync(join(directory, 'out/failures/plain-1.json'))).toBe(true);
    expect(splitbrain(['run', '--no-project'], { directory })).toMatchObject({ code: 2 });
  });

  const read = (text: string, isRequired = true) =>
    readProject(relative('.', join(directoryWith({ 'splitbrain.yaml': text }), 'splitbrain.yaml')), isRequired);

  it.each(['', '# nothing yet\n', '---\n', 'scenarios:\nreporters:\n'])('may be empty: %j', (text) => {
    expect(read(text)).toEqual({});
  });

  it.each([`scenario: splitbrain\n${small}`, 'kind: Job\n---\nkind: Pod\n'])(
    'is ignored if it is something else',
    (text) => {
      expect(read(text, false)).toEqual({});
    },
  );

  it.each([
    ['senarios: [a]', ":1:1  unknown field 'senarios'. Did you mean 'scenarios'?"],
    ['reporters: [junti=a.xml]', "Did you mean 'junit'?"],
    ['\nseeds: 9..1', ":2:8  'seeds'"],
    ['jobs: many', "'jobs' takes a positive integer"],
    ['scenarios: [{ a: b }]', 'expected a single value'],
  ])('rejects %j', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

describe('--grep and --tag', () => {
  it.each([
    [{ tag: 'smoke' }, ['lock a', 'lock b']],
    [{ tag: ['smoke', '!slow'] }, ['lock a']],
    [{ tag: '!smoke' }, ['plain null']],
    [{ grep: 'lock[b]' }, ['lock b']],
    [{ grep: '^(PLAIN|x)$' }, ['plain null']],
  ])('%j selects %j', async (options, expected) => {
    const report = await library.run(directoryWith(scenarios), { ...options, seed: 1 });
    expect(report.scenarios.map(({ name, variant }) => `${name} ${variant}`)).toEqual(expected);
  });

  it('never passes if nothing matches', async () => {
    await expect(library.run(directoryWith(scenarios), { tag: 'smok' })).rejects.toThrow("Did you mean 'smoke'?");
  });
});

describe('skip', () => {
  it('shows in every report, also after a merge of filtered shards', () => {
    const directory = directoryWith(scenarios);
    const expected = {
      verbose: '– SKIP  later: =needs a fix',
      json: '"skipped": [{"name":"later"',
      ndjson: '{"type":"skipped","name":"later"',
      junit: '<skipped type="not-judged" message="skipped: =needs a fix">',
      github: '::notice file=tests/later.yaml,line=1,title=later::skipped',
      markdown: '| – skipped: =needs a fix | later |',
      html: 'later skipped: =needs a fix',
      csv: "later,,,tests/later.yaml,skipped,'=needs a fix,0,0",
    };
    const reporters = Object.keys(expected).flatMap((name) => ['--reporter', `${name}=${name}.out`]);
    splitbrain(['run', 'tests', '--tag', '!smoke', '--shard', '1/1', '--reporter', 'json=shard.json'], { directory });
    for (const args of [
      ['run', 'tests', '--tag', '!smoke'],
      ['merge', 'shard.json'],
    ]) {
      const { code, stdout } = splitbrain([...args, ...reporters], { directory });
      expect(code).toBe(0);
      expect(stdout).toContain('2 scenarios, 2 seeds: 1 passed, 1 skipped');
      for (const [name, text] of Object.entries(expected))
        expect(readFileSync(join(directory, `${name}.out`), 'utf8')).toContain(text);
    }
  });

  it('is not a pass if nothing else ran', () => {
    const { code, stdout } = splitbrain(['run', 'tests/later.yaml'], { directory: directoryWith(scenarios) });
    expect(code).toBe(4);
    expect(stdout).not.toContain('PASS');
  });
});

it('converts the JSON report of an unsharded run, unless the scenario has changed', () => {
  const directory = directoryWith(scenarios);
  const run = (...args: string[]) => splitbrain(args, { directory });
  const reports = (name: string) =>
    ['json', 'html', 'csv'].flatMap((kind) => ['--reporter', `${kind}=${name}.${kind}`]);
  const read = (name: string) =>
    ['json', 'html', 'csv'].map((kind) => readFileSync(join(directory, `${name}.${kind}`), 'utf8'));
  run('run', 'tests', '--seed', '3', '--set', 'network.loss=1%', ...reports('ran'));
  expect(run('merge', 'ran.json', ...reports('converted')).code).toBe(0);
  expect(read('converted').map((text, index) => text === read('ran')[index])).toEqual([true, true, true]);
  writeFileSync(join(directory, 'tests/plain.yaml'), `scenario: plain\n${small}clients: 1\n`);
  expect(run('merge', 'ran.json')).toMatchObject({ code: 2, stderr: expect.stringContaining('has changed since') });
});

it('writes no CSV text that a spreadsheet could evaluate', async () => {
  const texts = fc.string({ unit: fc.constantFrom(...'=+-@;,"\t\r\n a') });
  const property = fc.property(texts, (text) => {
    const cell = csvCell(text);
    expect(cell).toMatch(/^([^",\r\n]*|"([^"\r\n]|"")*")$/);
    expect(cell.replaceAll('"', '')).not.toMatch(/(^|[;\t])\s*[=+\-@]/);
  });
  await fc.assert(property, { seed: 1, numRuns: sized(200, 1000) });
  expect([csvCell(-1.5), csvCell(Number.POSITIVE_INFINITY)]).toEqual(['-1.5', '']);
});

it.skipIf(process.platform === 'win32')('completes commands, flags, names and files in bash', () => {
  const script = `splitbrain() { "${process.execPath}" "${binary}" "$@"; }
    eval "$(splitbrain completion bash)"
    try() { COMP_WORDS=(splitbrain "$@"); COMP_CWORD=$#; _splitbrain; echo "\${COMPREPLY[*]}"; }
    try val; try run --wa; try run --reporter cs; try grade --reporter g; try replay raft-leader-cr`;
  const { stdout } = spawnSync('bash', ['-c', script], {
    cwd: directoryWith({ 'raft-leader-crawl.yaml': '' }),
    encoding: 'utf8',
  });
  expect(stdout).toBe('validate\n--watch\ncsv\ngradescope\nraft-leader-crash raft-leader-crawl.yaml\n');
});
