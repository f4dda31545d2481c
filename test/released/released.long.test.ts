import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ReleaseRecords } from '../../scripts/release-records.js';
import { defaultRegistry } from '../../src/programs/default-registry.js';
import { runSeed } from '../../src/runner/run.js';
import { formatProblem, loadScenarios } from '../../src/scenario/index.js';
import { type Answer, root, splitbrain, temporaryDirectory } from '../cli/binary.js';
import { sampled } from '../size.js';
import { changedRuns } from './changed-runs.js';

/** The data that `node scripts/record-release.js` wrote. */
interface Commands {
  /** The options of each command. */
  readonly options: Readonly<Record<string, readonly string[]>>;
  /** The exit codes of commands that were run on the user's files. */
  readonly answers: readonly { readonly command: string; readonly code: number }[];
  /** Programs that use the library, with what they print. */
  readonly programs?: Readonly<Record<string, string>>;
}

interface Report {
  readonly scenarios: readonly {
    readonly seeds: { readonly run: number };
    readonly metrics: Readonly<Record<string, { readonly count: number }>>;
    readonly distributions: Readonly<Record<string, { readonly counts: readonly number[] }>>;
    readonly runs: readonly { readonly seed: number }[];
  }[];
}

const here = join(root, 'test', 'released');
const records = new ReleaseRecords(here);
const releases = records.releases();
const paths = new Map(releases.map((release) => [release, records.filesOf(release)]));

const filesOf = (release: string): readonly string[] => [...paths.get(release)!.keys()];
const pathOf = (release: string, file: string): string => paths.get(release)!.get(file)!;

/** The releases share most of their scenarios, so each runs a different sample, and a new release adds little time. */
const step = 2 * releases.length;

const helpTexts = new Map<string, string>();
function helpOf(command: string): string {
  if (!helpTexts.has(command)) helpTexts.set(command, splitbrain([command, '--help']).stdout);
  return helpTexts.get(command)!;
}

function readJson<Content>(...path: readonly string[]): Content {
  return JSON.parse(readFileSync(join(...path), 'utf8'));
}

/** Creates a user's directory with the files of a release and this splitbrain installed. */
function folderOf(release: string, files: readonly string[] = filesOf(release)): string {
  const directory = temporaryDirectory();
  for (const file of files) cpSync(pathOf(release, file), join(directory, file));
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules', 'splitbrain'), 'junction');
  return directory;
}

/** Splits a command line into arguments, respecting quotes. */
function words(command: string): readonly string[] {
  return [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare!);
}

/** The files of a release that a text names, with the files that these name. An import of `a.js` may mean `a.ts`. */
function filesNamedIn(text: string, release: string): readonly string[] {
  const namedIn = (naming: string) =>
    filesOf(release).filter((file) => naming.includes(file) || naming.includes(file.replace(/\.ts$/, '.js')));
  const files = new Set(namedIn(text));
  for (const file of files) for (const named of namedIn(readFileSync(pathOf(release, file), 'utf8'))) files.add(named);
  return [...files];
}

/** Runs a command beside the files that it needs. Without protocol files, the command can use the warm process. */
function answerTo(command: string, release: string): Answer & { readonly directory: string } {
  const directory = folderOf(release, filesNamedIn(command, release));
  return { ...splitbrain(words(command), { directory }), directory };
}

function contentsOf(release: string, files: readonly string[]): string {
  return JSON.stringify(files.map((file) => readFileSync(pathOf(release, file), 'utf8')));
}

const answersByInput = new Map<string, Answer>();

/** Like `answerTo`, but tests that give a command the same files share its answer. */
function sharedAnswerTo(command: string, release: string): Answer {
  const key = JSON.stringify([command, contentsOf(release, filesNamedIn(command, release))]);
  if (!answersByInput.has(key)) answersByInput.set(key, answerTo(command, release));
  return answersByInput.get(key)!;
}

const listedInputs = new Set<string>();

/** False if an earlier release has the same command line and exit code, with the same files and protocols. */
function isNew(release: string, { command, code }: Commands['answers'][number]): boolean {
  const key = JSON.stringify([command, code, contentsOf(release, filesNamedIn(command, release))]);
  if (listedInputs.has(key)) return false;
  listedInputs.add(key);
  return true;
}

const compilations = new Map<string, SpawnSyncReturns<string>>();

/** Compiles the TypeScript files of a release. Releases with the same files share the result. */
function compiled(release: string): SpawnSyncReturns<string> {
  const sources = filesOf(release).filter((file) => file.endsWith('.ts'));
  const key = contentsOf(release, filesNamedIn(['tsconfig.json', ...sources].join(' '), release));
  if (!compilations.has(key)) {
    const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
    compilations.set(key, spawnSync(process.execPath, [compiler], { cwd: folderOf(release), encoding: 'utf8' }));
  }
  return compilations.get(key)!;
}

const fieldsByScenario = new Map<string, ReadonlyMap<unknown, ReadonlySet<string>>>();

/** The fields of each kind of line in today's trace of a release's scenario. */
function traceFieldsOf(release: string): ReadonlyMap<unknown, ReadonlySet<string>> {
  const scenario = readFileSync(pathOf(release, 'leader-crash.yaml'), 'utf8');
  if (fieldsByScenario.has(scenario)) return fieldsByScenario.get(scenario)!;
  const { directory } = answerTo('run leader-crash.yaml --seed 1 --trace today.ndjson', release);
  const fields = new Map<unknown, Set<string>>();
  for (const line of linesOf(directory, 'today.ndjson')) {
    const known = fields.get(line.kind) ?? new Set();
    fields.set(line.kind, known);
    for (const field of Object.keys(line)) known.add(field);
  }
  fieldsByScenario.set(scenario, fields);
  return fields;
}

function linesOf(...path: readonly string[]): readonly Readonly<Record<string, unknown>>[] {
  return readFileSync(join(...path), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
}

it('has at least one recorded release', () => {
  expect(releases).toContain('0.1.0');
});

describe.each(releases)('backward compatibility with %s', (release) => {
  const gallery = records.galleryOf(release);
  const { options, answers, programs = {} } = readJson<Commands>(here, release, 'commands.json');
  const changed = (changedRuns[release] ?? []).flatMap(({ files }) => files);

  it.each(sampled(Object.keys(gallery), step, releases.indexOf(release)))(
    'scenario %s is valid and produces the same run',
    (file) => {
      const { text, hashes } = gallery[file]!;
      const { scenarios, problems } = loadScenarios({ file, text, registry: defaultRegistry() });
      const errors = problems.filter(({ severity }) => severity === 'error');
      expect(errors.map((problem) => formatProblem(problem, text)).join('\n')).toBe('');
      const today = scenarios.map((scenario) => [scenario.variant ?? '', runSeed(scenario, 1).result.hash]);
      // Listing an unchanged file would hide its next change.
      if (changed.includes(file)) expect(Object.fromEntries(today)).not.toEqual(hashes);
      else expect(Object.fromEntries(today)).toEqual(hashes);
    },
  );

  it.each(Object.entries(options))('command %s has all its options', (command, known) => {
    const stdout = helpOf(command);
    expect(known.filter((option) => !new RegExp(`(^|[ ,])${option}\\b`, 'm').test(stdout))).toEqual([]);
  });

  it.each(answers.filter((answer) => isNew(release, answer)))(
    'splitbrain $command: exit code $code',
    ({ command, code }) => {
      const answer = sharedAnswerTo(command, release);
      expect(answer.code, `${answer.stdout}\n${answer.stderr}`).toBe(code);
    },
  );

  it.each(Object.entries(programs))('the program %s prints the same', (program, printed) => {
    const run = spawnSync(process.execPath, [program], { cwd: folderOf(release), encoding: 'utf8' });
    expect(run.stdout.trim(), run.stderr).toBe(printed);
  });

  it('protocols in TypeScript compile', () => {
    const run = compiled(release);
    expect(run.stdout).toBe('');
    expect(run.status).toBe(0);
  });

  it('a stored failure is still the same failure', () => {
    const { stdout } = sharedAnswerTo('replay failure.json --until 200ms', release);
    const { violation } = readJson<{ violation: { property: string } }>(pathOf(release, 'failure.json'));
    expect(stdout).toContain(`✖ FAIL`);
    expect(stdout).toContain(`\n${violation.property}  `);
    if (!changed.includes('raft/leader-crash.yaml')) expect(stdout).toContain('This run matches the artifact');
  });

  it('shards merge with every figure, over all their seeds', () => {
    const { directory } = answerTo('merge shard-1.json shard-2.json --reporter json=whole.json', release);
    const parts = ['shard-1.json', 'shard-2.json'].map((file) => readJson<Report>(directory, file).scenarios[0]!);
    const whole = readJson<Report>(directory, 'whole.json').scenarios[0]!;
    const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);
    const operations = ({ distributions }: (typeof parts)[number]) => sum(distributions['operation-latency']!.counts);
    expect(whole.runs.map(({ seed }) => seed)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(operations(whole)).toBe(sum(parts.map(operations)));
    for (const name of new Set(parts.flatMap(({ metrics }) => Object.keys(metrics)))) {
      const counts = parts.map(({ metrics }) => metrics[name]?.count ?? 0);
      expect([name, whole.metrics[name]?.count]).toEqual([name, sum(counts)]);
    }
  });

  it('a trace keeps the fields that programs read', () => {
    const fields = traceFieldsOf(release);
    const then = linesOf(pathOf(release, 'trace.ndjson'));
    expect(then.length).toBeGreaterThan(20);
    const missing = then.flatMap(({ kind, ...rest }) =>
      Object.keys(rest).flatMap((field) => (fields.get(kind)?.has(field) ? [] : [`${kind}.${field}`])),
    );
    expect(missing).toEqual([]);
  });
});
