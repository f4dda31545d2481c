// Opens the files that each release has stored. A file's name says what it is, so a new file needs no change here.
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { withNewName } from '../../src/operations/store/migrations/names.ts';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';

const STORED = join(root, 'test', 'released', 'stored');
const all = readdirSync(STORED, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
const CHANGED_ARTIFACTS = [
  // These failures depended on bugs of the simulator, which no scenario can restore.
  '1.4.6/failure-map-size.json',
  '1.4.6/failure-triggered-crash.json',
  // Correct Raft missed a default limit that was too short for its clients.
  '2.0.0/failure-long-timeout.json',
];
const CHANGED_REGRESSION = '1.4.6/regressions/triggered-crash.yaml';
const unchanged = all.filter((path) => !CHANGED_ARTIFACTS.includes(path) && path !== CHANGED_REGRESSION);
const filesLike = (pattern: RegExp) => unchanged.filter((path) => pattern.test(path)).sort();
const newName = (name: string) => withNewName(name, new Set());

/** Copies a release's folder, and returns the path of one of its files in the copy. */
function projectOf(path: string) {
  const [release, ...rest] = path.split('/');
  const directory = temporaryDirectory();
  cpSync(join(STORED, release!), directory, { recursive: true });
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules', 'splitbrain'), 'junction');
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  return {
    file: rest.join('/'),
    cli: (line: string) => splitbrain(line.split(' '), { directory }),
    read,
    json: (file: string) => JSON.parse(read(file)),
  };
}

it.each(filesLike(/\/(failure|schedule)[^/]*\.json$/))('the artifact %s shows its violation', (path) => {
  const { file, cli, json } = projectOf(path);
  const { code, stdout } = cli(`replay ${file} --until 1ms`);
  expect(code).toBe(1);
  expect(stdout).toContain(newName(json(file).violation.property));
  expect(stdout).toContain('This run matches the artifact');
});

it.each(filesLike(/\/(regressions|corpus)\/.*\.yaml$/))('the regression %s fails with its own seed', (path) => {
  const { file, cli, read } = projectOf(path);
  const [, seed] = /seeds: (\d+)/.exec(read(file))!;
  const { code, stdout, stderr } = cli(`run ${file} --seed ${seed} --quiet`);
  expect(code, stdout + stderr).toBe(1);
});

it.each(CHANGED_ARTIFACTS)('the artifact %s opens, and replay says that its run has changed', (path) => {
  const { file, cli, json } = projectOf(path);
  const { code, stdout } = cli(`replay ${file} --until 1ms`);
  const text = stdout.replace(/\s+/g, ' ');
  expect(code).toBe(0);
  expect(text).toContain('This run differs from the artifact');
  expect(text).toContain(`The artifact recorded a violation of ${json(file).violation.property}`);
});

it(`the regression ${CHANGED_REGRESSION} opens, and its own seed passes`, () => {
  const { file, cli } = projectOf(CHANGED_REGRESSION);
  expect(cli(`run ${file} --seed 1 --quiet`).code).toBe(0);
});

it.each(filesLike(/\.original$/))('the original scenario %s still finds its failure', (path) => {
  const { file, cli } = projectOf(path);
  expect(cli(`run ${file} --bail --quiet`).code).toBe(1);
});

it.each(filesLike(/\/hunts\.json$/))('a hunt continues from %s, and reruns its finding', (path) => {
  const { cli } = projectOf(path);
  const { code, stdout } = cli('hunt paxos --seeds 2 --corpus corpus --reporter json');
  expect(code).toBe(1);
  expect(JSON.parse(stdout).regressions).toMatchObject([{ verdict: 'fail' }]);
  expect(JSON.parse(stdout).seeds.earlier).toBeGreaterThan(0);
});

interface Reported {
  readonly expectations: readonly { readonly name: string; readonly verdict: string }[];
  readonly overrides: Readonly<Record<string, string>>;
  readonly unchecked?: readonly { readonly cause: string }[];
  readonly metrics: Readonly<Record<string, { readonly count: number }>>;
  readonly distributions: { readonly 'operation-latency': { readonly counts: readonly number[] } };
  readonly runs: readonly { readonly seed: number }[];
}

describe('reports', () => {
  const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

  function expectWhole(whole: Reported, parts: readonly Reported[]) {
    const seedsOf = ({ runs }: Reported) => runs.map(({ seed }) => seed);
    const operations = ({ distributions }: Reported) => sum(distributions['operation-latency'].counts);
    expect(seedsOf(whole)).toEqual(parts.flatMap(seedsOf));
    const replaced = ({ unchecked = [] }: Reported) => unchecked.filter(({ cause }) => cause === 'replaced');
    expect([whole.overrides, replaced(whole)]).toEqual([parts[0]!.overrides, replaced(parts[0]!)]);
    expect(operations(whole)).toBe(sum(parts.map(operations)));
    for (const name of new Set(parts.flatMap(({ metrics }) => Object.keys(metrics)))) {
      const counts = parts.map(({ metrics }) => metrics[name]?.count ?? 0);
      expect([name, whole.metrics[newName(name)]?.count]).toEqual([name, sum(counts)]);
    }
    const passed = ({ expectations }: Reported) =>
      expectations.flatMap(({ name, verdict }) => (verdict === 'pass' ? name : []));
    expect(passed(whole)).toEqual(expect.arrayContaining(passed(parts[0]!).map(newName)));
  }

  it.each(filesLike(/shard-1\.json$/))('%s merges with every check and figure', (path) => {
    const { file, cli, json } = projectOf(path);
    const shards = [file, file.replace('-1.', '-2.')];
    expect(cli(`merge ${shards.join(' ')} --reporter json=whole.json`).code).toBe(0);
    expectWhole(
      json('whole.json').scenarios[0],
      shards.map((shard) => json(shard).scenarios[0]),
    );
  });

  it.each(filesLike(/report\.json$/))('%s is converted with every check and figure', (path) => {
    const { file, cli, json } = projectOf(path);
    expect(cli(`merge ${file} --reporter json=whole.json`).code).toBe(0);
    const { scenarios } = json('whole.json');
    for (const [index, stored] of json(file).scenarios.entries()) expectWhole(scenarios[index], [stored]);
  });

  it.each(filesLike(/\/baseline\.json$/))('%s can be compared', (path) => {
    const { file, cli } = projectOf(path);
    expect(cli(`compare ${file} ${file}`).code).toBe(0);
  });
});

it.each(filesLike(/\/(history|stale-read)\.ndjson$/))('the history %s keeps its verdict', (path) => {
  const { file, cli } = projectOf(path);
  expect(cli(`check ${file} --model register`).code).toBe(basename(file) === 'history.ndjson' ? 0 : 1);
});

let fieldsOfToday: readonly string[] | undefined;

it.each(filesLike(/\/trace\.ndjson$/))("%s opens, and today's traces have its fields", (path) => {
  const { file, cli, read } = projectOf(path);
  expect(cli(`replay ${file}`).stdout).toContain('leader of term');
  const fieldsIn = (name: string) => {
    const events = read(name)
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    return [...new Set(events.flatMap((event) => Object.keys(event).map((field) => `${event.kind}.${field}`)))];
  };
  if (fieldsOfToday === undefined) {
    cli('run raft/leader-crash --seed 1 --trace today.ndjson');
    fieldsOfToday = fieldsIn('today.ndjson');
  }
  expect(fieldsOfToday).toEqual(expect.arrayContaining(fieldsIn(file)));
});
