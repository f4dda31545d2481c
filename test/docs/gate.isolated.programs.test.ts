// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the page is a workflow, which has such expressions.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import { isInPath } from '../../src/io/search-path.ts';
import {
  binary,
  directoryWith,
  neutralEnvironment,
  passing,
  root,
  splitbrain,
  temporaryDirectory,
} from '../cli/binary.ts';
import { calmScenario, store } from '../cli/gate/store.ts';
import { sampled, sized } from '../size.ts';

const text = readFileSync(join(root, 'docs', 'ci/gate.md'), 'utf8');
const blocks = [...text.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)].map(([, yaml]) => parse(yaml!));
const workflowText = readFileSync(join(root, 'ci', 'github.yml'), 'utf8');
const workflow = parse(workflowText);
const action = parse(readFileSync(join(root, 'action.yml'), 'utf8'));
const gitlab = parse(readFileSync(join(root, 'ci', 'gitlab.yml'), 'utf8'));

const inconclusive = `scenario: never-fires
protocol: raft
clients: { count: 1, rate: 20/s }
run: { for: 1s, settle: 1s, seeds: 1..6 }
faults: [{ at: 900ms, isolate: candidate, for: 50ms }]
`;

/** Creates a project with scenarios and an `npx` that runs this splitbrain. */
function project(scenario: string, settings = '', huntSeeds = 4): string {
  const directory = temporaryDirectory();
  mkdirSync(join(directory, 'scenarios'));
  writeFileSync(join(directory, 'scenarios', 'a.yaml'), scenario);
  writeFileSync(
    join(directory, 'splitbrain.yaml'),
    `${settings}hunt: { seeds: ${huntSeeds}, corpus: splitbrain-regressions }\n`,
  );
  mkdirSync(join(directory, 'bin'));
  writeFileSync(join(directory, 'bin', 'npx'), `#!/bin/sh\nshift 2\nexec "${process.execPath}" "${binary}" "$@"\n`);
  chmodSync(join(directory, 'bin', 'npx'), 0o755);
  return directory;
}

/** Creates a project whose protocol has a bug that only a hunt finds. */
function projectWithBug(settings = ''): string {
  const directory = project(calmScenario('../store.js'), settings, 12);
  writeFileSync(join(directory, 'store.js'), store({ isDurable: false }));
  return directory;
}

function install(directory: string): void {
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules', 'splitbrain'));
}

function shell(directory: string, script: string, environment: Readonly<Record<string, string>> = {}) {
  const { CI: _ci, GITHUB_ACTIONS: _github, ...inherited } = process.env;
  const path = `${join(directory, 'bin')}${delimiter}${process.env.PATH}`;
  const { status, stdout, stderr } = spawnSync('bash', ['-e', '-c', script], {
    cwd: directory,
    env: { ...inherited, PATH: path, ...environment },
    encoding: 'utf8',
  });
  return { code: status, stdout, stderr };
}

it.runIf(process.env.CI || isInPath('actionlint'))(
  'actionlint accepts every workflow, and its inputs for the action',
  () => {
    const own = readFileSync(join(root, '.github/workflows/ci.yml'), 'utf8');
    const documented = blocks
      .filter((block) => 'on' in block)
      .map((block) => stringify(block).replaceAll('your-org/splitbrain@main', './'));
    const files = [own, workflowText, ...documented].map((each, index) => [`.github/workflows/${index}.yml`, each]);
    const directory = directoryWith({ ...Object.fromEntries(files), 'action.yml': stringify(action), '.git/HEAD': '' });
    expect(documented).not.toEqual([]);
    expect(shell(directory, 'actionlint')).toEqual({ code: 0, stdout: '', stderr: '' });
  },
);

it('the page and the repository use one version of each action', () => {
  const own = ['.github/workflows/ci.yml', 'action.yml'].map((file) => readFileSync(join(root, file), 'utf8'));
  const used = new Set([text, workflowText, ...own].join('').match(/(?<=uses: )actions\/[\w-]+@v\d+/g));
  const names = [...used].map((each) => each.split('@')[0]);
  expect(names).toContain('actions/checkout');
  expect(names).toEqual([...new Set(names)]);
});

it('the action and every job select the required Node before they run it', () => {
  type Step = { uses?: string; run?: string; with?: { 'node-version'?: number } };
  const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const jobs = [workflow, ...blocks].flatMap(({ jobs = {} }) => Object.values<{ steps: readonly Step[] }>(jobs));
  const involvesNode = ({ uses = '', run = '' }: Step) => /setup-node|splitbrain@/.test(uses) || /\bnp[mx] /.test(run);
  for (const { steps } of [action.runs, ...jobs]) {
    const first: Step = steps.find(involvesNode);
    if (!first.uses?.includes('splitbrain@')) expect(`>=${first.with?.['node-version']}`).toBe(engines.node);
  }
});

it('every upload survives a rerun of its job', () => {
  type Step = { uses?: string; with?: { overwrite?: boolean } };
  const steps = [action.runs, ...Object.values(workflow.jobs)].flatMap((job): readonly Step[] => job.steps);
  const uploads = steps.filter(({ uses }) => uses?.startsWith('actions/upload-artifact'));
  expect(new Set(uploads.map((step) => step.with?.overwrite))).toEqual(new Set([true]));
});

it('a job that needs shards also runs after one has failed', () => {
  const jobs = [workflow, ...blocks].flatMap(({ jobs = {} }) => Object.values<{ needs?: string; if?: string }>(jobs));
  expect(jobs.filter(({ needs }) => needs).map((job) => job.if)).toEqual(['${{ always() }}', '${{ always() }}']);
});

describe.skipIf(process.platform === 'win32')('ci/github.yml', () => {
  const stepOf = (name: string, runId: number, shard = 0): string =>
    workflow.jobs[name].steps
      .find(({ run }: { run?: string }) => run?.includes('splitbrain'))
      .run.replace('${{ github.run_id }}', runId)
      .replace('${{ matrix.shard }}', shard);

  it('leaves the verdict to the last job, which refuses the reports of another run', () => {
    const directory = project(inconclusive, 'scenarios: [scenarios]\n');
    for (const shard of workflow.jobs.shard.strategy.matrix.shard) {
      expect(shell(directory, stepOf('shard', 1, shard), { GITHUB_ACTIONS: 'true' }).code).toBe(0);
    }
    const summary = join(directory, 'summary.md');
    const environment = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: summary, GITHUB_WORKSPACE: directory };
    const { code, stderr } = shell(directory, stepOf('report', 1), environment);
    expect([code, stderr]).toEqual([3, expect.stringContaining('::warning file=scenarios/a.yaml,line=')]);
    expect(readFileSync(summary, 'utf8')).toContain('| ✔ pass | hunt of scenarios/a.yaml |');
    expect(existsSync(join(directory, 'junit.xml'))).toBe(true);
    expect(shell(directory, stepOf('report', 2))).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("not '2'"),
    });
  });

  it('uploads every file that the nightly hunt writes for a finding', () => {
    const directory = projectWithBug('scenarios: [scenarios]\n');
    const before = readdirSync(directory);
    expect(shell(directory, `${stepOf('nightly', 1)} --bail`).code).toBe(1);
    const written = readdirSync(directory).filter((name) => !before.includes(name));
    const uploaded = workflow.jobs.nightly.steps.at(-1).with.path.trim().split('\n');
    expect(written.map((name) => `${name}/`)).toEqual(uploaded);
  });

  it('fails both jobs if a shard could not run', () => {
    const directory = project('scenario: broken\n', 'scenarios: [scenarios]\n');
    expect([stepOf('shard', 1, 1), stepOf('report', 1)].map((step) => shell(directory, step).code)).toEqual([2, 2]);
  });
});

describe.skipIf(process.platform === 'win32')('ci/kubernetes', () => {
  /** Runs each pod of a Job as a local process, and remembers how the Job ended. */
  const kubectl = `#!${process.execPath}
    const fs = require('node:fs');
    if (process.argv[2] === 'get') console.log(fs.readFileSync(process.env.PROJECT + '/ending', 'utf8'));
    if (process.argv[2] === 'create') {
      process.chdir(process.env.PROJECT);
      const { metadata, spec } = require(${JSON.stringify(join(root, 'node_modules/yaml'))}).parse(fs.readFileSync(0, 'utf8'));
      const args = spec.template.spec.containers[0].args.map((arg) => arg.replace('/reports/', './'));
      const pod = (_, index) => require('node:child_process').spawnSync(process.execPath, [${JSON.stringify(binary)}, ...args], {
        env: spec.completionMode === 'Indexed' ? { JOB_COMPLETION_INDEX: index } : {},
      }).status === 0;
      const isComplete = Array(spec.completions ?? 1).fill().every(pod);
      fs.writeFileSync('ending', isComplete ? 'SuccessCriteriaMet Complete' : 'FailureTarget Failed');
      console.log('job.batch/' + metadata.name);
    }`;

  function sweep(
    directory: string,
    commands: Readonly<Record<string, string>> = {},
    recipe = join(root, 'ci/kubernetes'),
  ) {
    const envsubst = '#!/bin/sh\nsed "s|[$]{RUN_ID}|$RUN_ID|g; s|[$]{IMAGE}|$IMAGE|g"\n';
    for (const [name, script] of Object.entries({ kubectl, envsubst, ...commands }))
      writeFileSync(join(directory, 'bin', name), script, { mode: 0o755 });
    const variables = { SCRIPT: join(recipe, 'sweep.sh'), PROJECT: directory, IMAGE: 'project', RUN_ID: 'r1' };
    return shell(directory, 'bash "$SCRIPT"', variables);
  }

  describe('in a copy', () => {
    /** Stores the manifests, and runs nothing. */
    const recorder =
      '#!/bin/sh\ncase $1 in create) cat >> "$PROJECT/jobs"; echo --- >> "$PROJECT/jobs" ;; get) echo Complete ;; esac\n';
    const LIST = 'scenarios: [scenarios, more]\n';
    const DEFAULT = /^ *- scenarios\n/m;
    const argumentsOf = (manifests: string): string[] =>
      parse(manifests.split('---')[0]!).spec.template.spec.containers[0].args;

    /** Returns the arguments that the script removed from the shards' Job, and its messages. */
    function sweepCopy(settings: string, edit = (manifest: string) => manifest, isInstalled = true) {
      const directory = project(passing, settings);
      const copy = join(directory, 'copy');
      cpSync(join(root, 'ci/kubernetes'), copy, { recursive: true });
      const manifest = edit(readFileSync(join(copy, 'shards.yaml'), 'utf8'));
      writeFileSync(join(copy, 'shards.yaml'), manifest);
      if (isInstalled) install(directory);
      const { code, stderr } = sweep(directory, { kubectl: recorder }, copy);
      expect(code).toBe(0);
      const submitted = argumentsOf(readFileSync(join(directory, 'jobs'), 'utf8'));
      const removed = argumentsOf(manifest).filter((each) => !submitted.includes(each.replace('${RUN_ID}', 'r1')));
      return { removed, stderr };
    }

    it.each<[string, (manifest: string) => string]>([
      ['no edit', (manifest) => manifest],
      ['more pods', (manifest) => manifest.replaceAll('8', '16')],
      ['no comments, as in 1.0.0', (manifest) => manifest.replace(/^ *#.*\n/gm, '')],
      ['another option', (manifest) => manifest.replace(DEFAULT, '$&            - --seeds=100\n')],
      [
        'an option and its value',
        (manifest) => manifest.replace(DEFAULT, "$&            - --seeds\n            - '10'\n"),
      ],
      ['a quoted option', (manifest) => manifest.replace(DEFAULT, "$&            - '--seeds=10'\n")],
      ['line ends of Windows', (manifest) => manifest.replaceAll('\n', '\r\n')],
      ['another list', (manifest) => `${manifest}      imagePullSecrets:\n        - name: a\n      x:\n        - b\n`],
    ])("runs the project file's scenarios after %s", (_, edit) => {
      expect(sweepCopy(LIST, edit)).toEqual({ removed: ['scenarios'], stderr: '' });
    });

    it.each<[string, (manifest: string) => string]>([
      ['a further path', (manifest) => manifest.replace(DEFAULT, '$&            - extra\n')],
      ['a path after the options', (manifest) => manifest.replace(/-failures\n/, '$&            - extra # slow\n')],
      ['a path after a flag', (manifest) => manifest.replace(/--defer-verdict\n/, '$&            - extra\n')],
      ['another path', (manifest) => manifest.replace(DEFAULT, '            - extra\n')],
      ['no project file', (manifest) => manifest.replace(DEFAULT, '$&            - --no-project\n')],
      ['a list on one line', (manifest) => manifest.replace(/args:[\s\S]*-failures/, 'args: [run, scenarios]')],
    ])('keeps arguments with %s, and says so', (_, edit) => {
      expect(sweepCopy(LIST, edit)).toEqual({ removed: [], stderr: expect.stringContaining('have been edited') });
    });

    it('keeps the default if the project file lists no scenarios', () => {
      expect(sweepCopy('')).toEqual({ removed: [], stderr: '' });
    });

    it('says that it could not read the project file without the package', () => {
      expect(sweepCopy(LIST, undefined, false)).toEqual({ removed: [], stderr: expect.stringContaining('runs only') });
    });
  });

  it.each([
    ['one request fails', 'mkdir "$PROJECT/asked" && exit 1; echo Complete', 0],
    ['every request fails', 'exit 1', 1],
    ['the Job fails', 'echo Failed', 1],
  ])('passes only if it learns that the Jobs are complete: %s', (_, answer, code) => {
    const scripted = `#!/bin/sh\ncase $1 in create) cat ;; get) ${answer} ;; esac\n`;
    expect(sweep(project(passing), { kubectl: scripted, sleep: '#!/bin/sh\n' }).code).toBe(code);
  });

  it('runs every directory that the project file lists, and does not pass again on the reports of that run', () => {
    const directory = project(passing, 'scenarios: [scenarios, more]\n');
    mkdirSync(join(directory, 'more'));
    writeFileSync(join(directory, 'more', 'b.yaml'), passing.replace(/^scenario: .*/m, 'scenario: second'));
    expect(sweep(directory).code).toBe(0);
    expect(JSON.parse(readFileSync(join(directory, 'r1.json'), 'utf8')).scenarios).toMatchObject([
      { seeds: { run: 3 } },
      { seeds: { run: 3 } },
    ]);
    writeFileSync(join(directory, 'scenarios', 'a.yaml'), 'scenario: broken\n');
    expect(sweep(directory).code).toBe(1);
  });
});

describe.skipIf(process.platform === 'win32')('the action', () => {
  /** Runs a step as GitHub would, with its expressions evaluated and its variables in the environment. */
  function step(directory: string, name: string, answers: Readonly<Record<string, string>>) {
    const { run, env } = action.runs.steps.find((each: { name?: string }) => each.name === name);
    const answered = Object.entries<string>(env).map(([variable, value]) => {
      const [, expression] = /^\$\{\{ (.*) \}\}$/.exec(value)!;
      const given = answers[expression!] ?? action.inputs[expression!.replace('inputs.', '')]?.default;
      if (given === undefined) throw new Error(`nothing answers ${expression}`);
      return [variable, given];
    });
    const github = { GITHUB_ACTIONS: 'true', GITHUB_ACTION_PATH: root, GITHUB_REPOSITORY: 'a/b' };
    return shell(directory, run, {
      ...{ ...github, GITHUB_OUTPUT: join(directory, 'output'), GITHUB_STEP_SUMMARY: join(directory, 'summary.md') },
      ...Object.fromEntries(answered),
    });
  }

  it('runs, annotates and lists the files to upload', () => {
    const directory = project(inconclusive);
    const options = "--seeds 1..4 --set 'network={ loss: 1% }' --defer-verdict";
    const { code, stderr } = step(directory, 'Run scenarios', { 'inputs.options': options });
    expect(code).toBe(3);
    expect(stderr).toContain('::warning file=scenarios/a.yaml,line=');
    expect(readFileSync(join(directory, 'output'), 'utf8')).toBe('name=splitbrain-report\n');
    const report = JSON.parse(readFileSync(join(directory, 'splitbrain-report', 'report.json'), 'utf8'));
    expect(report.scenarios[0].seeds.run).toBe(4);
  });

  it('fails on a regression against its baseline, under the given name', () => {
    const directory = project(passing.replace('1..3', '1..10'));
    expect(step(directory, 'Run scenarios', {}).code).toBe(0);
    renameSync(join(directory, 'splitbrain-report', 'report.json'), join(directory, 'main report.json'));
    const options = '--set protocol.electionTimeout=300..600ms';
    const inputs = { 'inputs.name': 'slow', 'inputs.baseline': 'main report.json', 'inputs.options': options };
    expect(step(directory, 'Run scenarios', inputs).code).toBe(1);
    expect(readFileSync(join(directory, 'output'), 'utf8')).toBe('name=splitbrain-report\nname=slow-report\n');
    expect(readFileSync(join(directory, 'splitbrain-report', 'report.md'), 'utf8')).toContain('REGRESSION');
  });

  it('stops a bug that the scenarios miss only with `hunt`, in one summary and one JUnit file', () => {
    const directory = projectWithBug();
    const read = (file: string) => readFileSync(join(directory, file), 'utf8');
    expect(step(directory, 'Run scenarios', {}).code).toBe(0);
    writeFileSync(join(directory, 'summary.md'), '');
    const { code, stderr } = step(directory, 'Run scenarios', { 'inputs.hunt': 'true' });
    expect([code, stderr]).toEqual([1, expect.stringContaining('::error file=scenarios/a.yaml')]);
    expect(read('summary.md').match(/^## .*/gm)).toEqual(['## splitbrain: ✖ fail']);
    expect(read('summary.md')).toContain(
      '| ✖ fail | hunt of scenarios/a.yaml | violates linearizable |\n| ✔ pass | calm |',
    );
    expect(read('splitbrain-report/junit.xml')).toMatch(/<testsuite name="calm"[\s\S]*<testsuite name="hunt of store"/);
    expect(existsSync(join(directory, 'splitbrain-regressions/store-linearizable.yaml'))).toBe(true);
  });

  it.each(sampled(['scenarios', ''], 2))("follows the project's hunt settings with the scenarios '%s'", (scenarios) => {
    const directory = project(passing);
    writeFileSync(join(directory, 'store.js'), store({ isDurable: false }));
    writeFileSync(join(directory, 'hunted.yaml'), calmScenario('./store.js'));
    writeFileSync(
      join(directory, 'splitbrain.yaml'),
      'scenarios: [scenarios]\nhunt: { scenarios: [hunted.yaml], corpus: kept }\n',
    );
    const inputs = { 'inputs.scenarios': scenarios, 'inputs.hunt': '1m', 'inputs.options': '--bail' };
    expect(step(directory, 'Run scenarios', inputs).code).toBe(1);
    expect(existsSync(join(directory, 'kept/store-linearizable.yaml'))).toBe(true);
  });

  it('only hunts if `hunt` is a duration, and ignores the seeds of the sweep', () => {
    const directory = projectWithBug();
    const inputs = { 'inputs.hunt': '30m', 'inputs.options': '--seeds 1 --bail' };
    const { code, stderr } = step(directory, 'Run scenarios', inputs);
    expect([code, stderr]).toEqual([1, expect.stringContaining('note: --seeds does not apply to this job.')]);
    expect(readFileSync(join(directory, 'summary.md'), 'utf8')).toContain('## splitbrain hunt: ✖ fail');
    expect(step(directory, 'Run scenarios', { 'inputs.hunt': 'yes' }).code).toBe(2);
  });

  const OPTIONS = [
    '--keep splitbrain-regressions',
    '--deny-warnings --tolerance 20% --quiet --jobs=1 --set nodes=3 --strict',
  ];

  it.each(sized([OPTIONS.join(' ')], OPTIONS))('takes the options %s in every sweep of the guide', (options) => {
    const directory = project(passing.replace('1..3', '1..10'));
    step(directory, 'Run scenarios', { 'inputs.options': options.replace('--tolerance 20%', '') });
    renameSync(join(directory, 'splitbrain-report', 'report.json'), join(directory, 'baseline.json'));
    const jobs = [{}, { hunt: 'true' }, { shard: '1/2' }, { shard: '2/2' }, { shard: 'merge', hunt: 'true' }];
    for (const job of jobs) {
      const inputs = Object.entries({ ...job, baseline: 'baseline.json', options: `${options} --seeds 10` });
      const answers = Object.fromEntries(inputs.map(([name, value]) => [`inputs.${name}`, value]));
      const { code, stdout, stderr } = step(directory, 'Run scenarios', answers);
      expect.soft(code, JSON.stringify(job) + stdout + stderr).toBe(0);
    }
  });

  it('leaves the verdict of shards to the job that merges them', () => {
    const directory = project(inconclusive);
    for (const shard of ['1/2', '2/2']) {
      expect(step(directory, 'Run scenarios', { 'inputs.shard': shard }).code).toBe(0);
    }
    expect(readFileSync(join(directory, 'output'), 'utf8')).toBe('name=splitbrain-shard-1\nname=splitbrain-shard-2\n');
    expect(step(directory, 'Run scenarios', { 'inputs.shard': 'merge' }).code).toBe(3);
    expect(step(project('scenario: broken\n'), 'Run scenarios', { 'inputs.shard': '1/2' }).code).toBe(2);
  });

  it.each([
    ['writes a comment', '', 'api --silent repos/a/b/issues/7/comments --field'],
    ['writes over its own', '12', 'api --silent --method PATCH repos/a/b/issues/comments/12 --field'],
  ])('%s with the table', (_, before, call) => {
    const directory = project(passing);
    // A stub for the GitHub CLI that logs its arguments.
    const gh = `#!/bin/sh\necho "$*" >> calls\ncase "$*" in *--jq*) echo "${before}" ;; esac\n`;
    writeFileSync(join(directory, 'bin', 'gh'), gh, { mode: 0o755 });
    step(directory, 'Run scenarios', {});
    const pullRequest = { 'github.token': 'none', 'github.event.pull_request.number': '7' };
    expect(step(directory, 'Comment on the pull request', pullRequest)).toMatchObject({ code: 0, stdout: '' });
    expect(readFileSync(join(directory, 'calls'), 'utf8')).toContain(call);
    expect(readFileSync(join(directory, 'splitbrain-report', 'table.md'), 'utf8')).toContain('| ✔ pass | small |');
  });

  it.each([
    ['replaces an earlier comment', '', '12', ['PATCH']],
    ['replaces an earlier comment from the job that merges', 'merge', '12', ['PATCH']],
    ['writes no first comment', '', '', []],
    ['leaves the comment alone in a shard', '1/2', '12', []],
  ])('without a report, %s', (_, shard, before, writes) => {
    const directory = project(passing);
    const gh = `#!/bin/sh\ncase "$*" in *--jq*) echo "${before}" ;; *) echo "$4"; cat splitbrain-report/table.md ;; esac\n`;
    writeFileSync(join(directory, 'bin', 'gh'), gh, { mode: 0o755 });
    const answers = { 'github.token': 'none', 'github.event.pull_request.number': '7', 'inputs.shard': shard };
    const { code, stdout } = step(directory, 'Comment on the pull request', answers);
    expect([code, stdout.split('\n').filter(Boolean).slice(0, 3)]).toEqual([
      0,
      writes.flatMap((method) => [method, '<!-- splitbrain: splitbrain -->', '## splitbrain: no result']),
    ]);
  });

  it('suggests a missing permission if it cannot comment', () => {
    const directory = project(passing);
    writeFileSync(join(directory, 'bin', 'gh'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    step(directory, 'Run scenarios', {});
    const pullRequest = { 'github.token': 'none', 'github.event.pull_request.number': '7' };
    const { code, stdout } = step(directory, 'Comment on the pull request', pullRequest);
    expect([code, stdout]).toEqual([0, expect.stringContaining('pull-requests: write')]);
  });
});

describe.skipIf(process.platform === 'win32')('ci/sweep.sh', () => {
  const JSON_REPORT = 'splitbrain-report/report.json';
  const WHOLE = ['junit.xml', 'report.json', 'report.md', 'table.md'];
  const SHARDS = ['shard-1.json', 'shard-2.json'];

  /** Returns the earlier reports that remain after a job has exited with 2. */
  function remaining(variables: Readonly<Record<string, string>>, files: Readonly<Record<string, string>> = {}) {
    const reports = [...WHOLE, ...SHARDS];
    const earlier = Object.fromEntries(reports.map((name) => [`app/splitbrain-report/${name}`, '{}']));
    const directory = join(directoryWith({ ...earlier, ...files }), 'app');
    const environment = { SCRIPT: join(root, 'ci/sweep.sh'), SCENARIOS: 'missing.yaml --unknown', ...variables };
    expect(shell(directory, 'bash "$SCRIPT"', environment).code).toBe(2);
    return readdirSync(join(directory, 'splitbrain-report')).sort();
  }

  it.each<[Record<string, string>, string[]]>([
    [{}, SHARDS],
    [{ HUNT: '30m' }, SHARDS],
    [{ SHARD: 'merge' }, SHARDS],
    [{ SHARD: '1/2' }, [...WHOLE, 'shard-2.json']],
    [{ SHARD: 'auto', CI_NODE_INDEX: '2', CI_NODE_TOTAL: '2' }, [...WHOLE, 'shard-1.json']],
    [{ OPTIONS: `--baseline main.json --reporter json=${JSON_REPORT}` }, SHARDS],
  ])('leaves only the reports that it does not write after exit code 2 with %j', (variables, kept) => {
    expect(remaining(variables)).toEqual(kept.toSorted());
  });

  it.each<[string, Record<string, string>, Record<string, string>]>([
    ['BASELINE', { BASELINE: `./${JSON_REPORT}` }, {}],
    ['an option', { OPTIONS: `--baseline=${JSON_REPORT}` }, {}],
    ['another spelling', { OPTIONS: '--baseline splitbrain-report//report.json' }, {}],
    ['the project file', {}, { 'app/splitbrain.yaml': `baseline: ${JSON_REPORT}` }],
    ['an invalid project file', {}, { 'app/splitbrain.yaml': `baseline: ${JSON_REPORT}\nhunt: [` }],
    ["a parent's project file", {}, { 'splitbrain.yml': `baseline: app/${JSON_REPORT}` }],
    ['the file of --project', { OPTIONS: '--project "my ci.yaml"' }, { 'app/my ci.yaml': `baseline: ${JSON_REPORT}` }],
  ])('keeps a report that %s names as the baseline', (_, variables, files) => {
    expect(remaining(variables, files)).toContain('report.json');
  });

  describe('with its own report as the baseline of the project', () => {
    function job(variables: Readonly<Record<string, string>>) {
      const directory = directoryWith({
        'a.yaml': passing,
        'splitbrain.yaml': `scenarios: [a.yaml]\nbaseline: ${JSON_REPORT}\njobs: 1\n`,
      });
      splitbrain(['run', '--no-project', 'a.yaml', '--reporter', 'json=main.json'], { directory });
      return shell(directory, 'bash "$SCRIPT"', { SCRIPT: join(root, 'ci/sweep.sh'), ...variables });
    }

    it.each<Record<string, string>>([{}, { SHARD: 'merge' }])('refuses to skip the comparison with %j', (variables) => {
      expect(job(variables)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining('Move the baseline') });
    });

    it.each<Record<string, string>>([{ BASELINE: 'main.json' }, { OPTIONS: '--baseline main.json' }])(
      'compares with %j',
      (variables) => {
        const { code, stdout, stderr } = job(variables);
        expect([code, stdout]).toEqual([0, expect.stringContaining('baseline')]);
        expect(stderr).not.toContain('does not compare');
      },
    );

    it('keeps it in a nightly hunt, which writes hunt.json', () => {
      const directory = directoryWith({
        'a.yaml': passing,
        'splitbrain.yaml': `scenarios: [a.yaml]\nbaseline: ${JSON_REPORT}\njobs: 1\n`,
        [JSON_REPORT]: 'the baseline',
      });
      shell(directory, 'bash "$SCRIPT"', { SCRIPT: join(root, 'ci/sweep.sh'), HUNT: '200ms' });
      expect(readFileSync(join(directory, JSON_REPORT), 'utf8')).toBe('the baseline');
      expect(readFileSync(join(directory, 'splitbrain-report/hunt.json'), 'utf8')).toContain('"hunt"');
    });

    it('renews it if the options ask for that, and says that it did not compare', () => {
      const { code, stderr } = job({ OPTIONS: `--reporter json=${JSON_REPORT}` });
      expect([code, stderr]).toEqual([0, expect.stringContaining(`renews ${JSON_REPORT}, so it does not compare`)]);
    });
  });

  it.each([
    ['SIGTERM', 143],
    ['SIGINT', 130],
  ] as const)('passes %s on to a nightly hunt, and waits for its report', async (signal, code) => {
    // This replaces the hunt. Like splitbrain, it writes its report after the signal.
    const hunt = `process.on('${signal}', () => setTimeout(() => {
        for (const name of ['report.md', 'report.json']) require('node:fs').writeFileSync('splitbrain-report/' + name, 'stopped');
        process.exit(${code});
      }, 50));
      console.log('started');
      process.stdin.resume();`;
    const directory = directoryWith({ 'bin/splitbrain.js': hunt });
    cpSync(join(root, 'ci/sweep.sh'), join(directory, 'ci/sweep.sh'));
    const env = { ...neutralEnvironment(), HUNT: '30m', SCENARIOS: 'a', GITHUB_STEP_SUMMARY: 'summary.md' };
    const script = spawn('bash', ['ci/sweep.sh'], { cwd: directory, env });
    onTestFinished(() => void script.stdin.end());
    await once(script.stdout, 'data');
    script.kill(signal);
    expect(await once(script, 'exit')).toEqual([code, null]);
    expect(readFileSync(join(directory, JSON_REPORT), 'utf8')).toBe('stopped');
    // The comment on a pull request is made from this report.
    expect(existsSync(join(directory, 'splitbrain-report/report.md'))).toBe(false);
    expect(existsSync(join(directory, 'summary.md'))).toBe(false);
  });

  it.each([
    ['keeps the Markdown report of a stopped hunt that has found a failure', 'throw new Error("no recovery")', true],
    ['removes the Markdown report of a stopped hunt that has found nothing', 'console.log("recovered")', false],
  ])('%s', (_, onRestart, isKept) => {
    // A real hunt writes the report, and this wrapper then exits as if a signal had stopped it.
    const hunt = `const words = [${JSON.stringify(binary)}, ...process.argv.slice(2), '--seeds', '12'];
      require('node:child_process').spawnSync(process.execPath, words);
      process.exit(143);`;
    const directory = directoryWith({
      'bin/splitbrain.js': hunt,
      'a.yaml': 'scenario: a\nprotocol: { main: ./main.mjs }\nnodes: 3\nrun: { for: 1s }',
      'main.mjs': `export default function main(node) {
        if (node.incarnation > 1) ${onRestart};
        setInterval(() => {}, 500);
      }`,
    });
    cpSync(join(root, 'ci/sweep.sh'), join(directory, 'ci/sweep.sh'));
    const variables = { HUNT: '30m', SCENARIOS: 'a.yaml', GITHUB_RUN_ID: '1', GITHUB_STEP_SUMMARY: 'summary.md' };
    expect(shell(directory, 'bash ci/sweep.sh', variables).code).toBe(143);
    expect(existsSync(join(directory, JSON_REPORT))).toBe(true);
    expect(existsSync(join(directory, 'splitbrain-report/report.md'))).toBe(isKept);
    expect(existsSync(join(directory, 'summary.md'))).toBe(isKept);
  });
});

describe.skipIf(process.platform === 'win32')('the GitLab jobs', () => {
  it('shard the seeds and merge the results', () => {
    const directory = project(passing);
    install(directory);
    const script = (name: string) => gitlab[name].script.join('\n');
    for (const index of ['1', '2']) {
      const environment = { CI_NODE_INDEX: index, CI_NODE_TOTAL: '2' };
      expect(shell(directory, script('splitbrain'), environment).code).toBe(0);
    }
    const { code, stdout } = shell(directory, script('splitbrain-report'));
    expect([code, stdout]).toEqual([0, expect.stringContaining('3 of 3 seeds')]);
    expect(existsSync(join(directory, gitlab['splitbrain-report'].artifacts.reports.junit))).toBe(true);
  });
});
