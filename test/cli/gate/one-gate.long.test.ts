// The law of the gate: every way to ask for a project's verdict gives the same answer.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sampled, sized } from '../../size.ts';
import { neutralEnvironment, root } from '../binary.ts';
import { builtInProject } from './project.ts';

type Verdict = 'pass' | 'fail' | 'inconclusive';
type Project = ReturnType<typeof builtInProject>;

const CODES: Readonly<Record<Verdict, number>> = { pass: 0, fail: 1, inconclusive: 3 };
const SETTINGS = 'scenarios: [tests, more]\njobs: 1\nbaseline: base.json\n';

const detector = (name: string, { timeout = '300ms', more = '' } = {}) => `scenario: ${name}
protocol: { use: heartbeat, timeout: ${timeout} }
nodes: 2
tags: [${name}]
run: { for: 2s, settle: 2s, seeds: 1..10 }
faults: [{ at: 500ms, crash: n1, for: 1s }]
${more}`;

const NEVER_FIRES = `scenario: e
protocol: raft
clients: { count: 1, rate: 5/s }
run: { for: 1s, settle: 1s, seeds: 1..10 }
faults: [{ at: 900ms, isolate: candidate, for: 50ms }]`;

interface Change {
  readonly name: string;
  readonly apply: (changed: Project) => void;
  /** The verdicts of the whole project, and of a selection without the scenario b. */
  readonly verdicts: readonly [Verdict, Verdict];
  /** True if a new baseline makes the project pass. */
  readonly isAcceptable?: boolean;
}

const CHANGES: readonly Change[] = [
  { name: 'no change', apply: () => {}, verdicts: ['pass', 'pass'] },
  {
    name: 'a failure in the second directory',
    apply: ({ write }) =>
      write('more/c.yaml', detector('c', { more: 'expect: { metrics: { detection-time: { atMost: 1ms } } }' })),
    verdicts: ['fail', 'fail'],
  },
  {
    name: 'too few seeds',
    apply: ({ write }) => write('more/c.yaml', detector('c').replace('1..10', '1..3')),
    verdicts: ['inconclusive', 'inconclusive'],
  },
  {
    name: 'a fault that never fires',
    apply: ({ write }) => write('more/e.yaml', NEVER_FIRES),
    verdicts: ['inconclusive', 'inconclusive'],
  },
  {
    name: 'a regression',
    apply: ({ write }) => write('more/c.yaml', detector('c', { timeout: '600ms' })),
    verdicts: ['fail', 'fail'],
    isAcceptable: true,
  },
  {
    name: 'a deleted scenario',
    apply: ({ directory }) => rmSync(join(directory, 'tests/b.yaml')),
    verdicts: ['inconclusive', 'pass'],
    isAcceptable: true,
  },
  {
    name: 'a skipped scenario',
    apply: ({ write }) => write('tests/b.yaml', detector('b', { more: 'skip: later' })),
    verdicts: ['inconclusive', 'pass'],
    isAcceptable: true,
  },
  {
    name: 'a renamed scenario',
    apply: ({ write }) => write('tests/b.yaml', detector('b').replace('scenario: b', 'scenario: renamed')),
    verdicts: ['inconclusive', 'pass'],
    isAcceptable: true,
  },
  {
    name: 'a denied warning of the comparison',
    apply: ({ write }) => {
      write('splitbrain.yaml', `${SETTINGS}denyWarnings: true\n`);
      write('tests/d.yaml', detector('d'));
    },
    verdicts: ['fail', 'pass'],
  },
];

const SCOPES = [
  { scope: 'the whole project', paths: '', options: '', isSelection: false },
  { scope: 'a tag', paths: '', options: '--tag !b', isSelection: true },
  { scope: "the project's directories", paths: './more tests/', options: '', isSelection: false },
  { scope: 'one directory', paths: 'more', options: '', isSelection: true },
];

const worstIn = (text: string, fail: RegExp, inconclusive: RegExp): Verdict =>
  fail.test(text) ? 'fail' : inconclusive.test(text) ? 'inconclusive' : 'pass';

/** How a reader finds the verdict in each format. */
const READERS: Readonly<Record<string, (text: string) => string>> = {
  json: (text) => JSON.parse(text).verdict,
  markdown: (text) => /^## splitbrain: \S+ (\w+)/.exec(text)![1]!,
  csv: (text) => worstIn(text, /,fail,/, /,inconclusive,/),
  junit: (text) => worstIn(text, /<failure/, /<error/),
  ndjson: (text) => {
    const verdicts = text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).verdict);
    return worstIn(verdicts.join(), /fail/, /inconclusive/);
  },
  verbose: (text) => /(PASS|FAIL|INCONCLUSIVE)(?![\s\S]*(PASS|FAIL|INCONCLUSIVE))/.exec(text)![1]!.toLowerCase(),
};

function recipe({ directory }: Project, variables: Readonly<Record<string, string>>): number | null {
  const env = { ...neutralEnvironment(), ...variables };
  return spawnSync('bash', [join(root, 'ci/sweep.sh')], { cwd: directory, env }).status;
}

const cases = CHANGES.flatMap((change) => SCOPES.map((scope) => ({ ...change, ...scope })));

it.each(sampled(cases, 3))('every way to ask agrees on $name, for $scope', (each) => {
  const { paths, options, isSelection } = each;
  const files = { 'tests/a.yaml': detector('a'), 'tests/b.yaml': detector('b'), 'more/c.yaml': detector('c') };
  const created = builtInProject({ 'splitbrain.yaml': SETTINGS, ...files });
  const cli = (command: string) => created.cli(command.trim().replace(/ +/g, ' '));
  expect(cli('run --reporter baseline=base.json').code).toBe(0);
  each.apply(created);
  const verdict = each.verdicts[Number(isSelection)]!;
  const run = `run ${paths} ${options}`;

  const reporters = Object.keys(READERS).map((name) => `--reporter ${name}=report.${name}`);
  const check = (command: string) => {
    const { code, stdout } = cli(`${command} ${reporters.join(' ')}`);
    expect(code, `${command}\n${stdout}`).toBe(CODES[verdict]);
    for (const [name, read] of Object.entries(READERS))
      expect(read(created.read(`report.${name}`)), `${command}: ${name}`).toBe(verdict);
    return {
      report: JSON.parse(created.read('report.json')),
      renewal: /new\sbaseline:\s+npx splitbrain (.*)/.exec(stdout)?.[1],
    };
  };
  const plain = check(run);
  created.write('saved.json', JSON.stringify(plain.report));
  expect(check('merge saved.json')).toEqual(plain);
  for (const shard of ['1/2', '2/2']) cli(`${run} --shard ${shard} --reporter json=shard-{shard}.json`);
  expect(check('merge shard-*.json')).toEqual(plain);

  if (process.platform !== 'win32') {
    const variables = { SCENARIOS: paths, OPTIONS: options };
    expect(recipe(created, variables)).toBe(CODES[verdict]);
    if (sized(false, true)) {
      const codes = ['1/2', '2/2', 'merge'].map((SHARD) => recipe(created, { ...variables, SHARD }));
      expect(codes).toEqual([0, 0, CODES[verdict]]);
    }
  }

  if (!each.isAcceptable || verdict === 'pass') return;
  cli(plain.renewal!);
  expect(cli(run).code).toBe(0);
});
