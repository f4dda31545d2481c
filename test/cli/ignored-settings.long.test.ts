// What a user writes is obeyed, refused, or named as ignored. Each note has a harmless twin that does not get it.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { history, oneByOne } from '../core/checkers/conditions/text.ts';
import { directoryWith, root, splitbrain } from './binary.ts';

const RAFT = 'scenario: a\nprotocol: raft\nnodes: 3\n';
const BRIEF = `${RAFT}run: { for: 1s, settle: 2s, seeds: 1 }\n`;

/** Returns a function that runs a command line in a directory with these files. Its output is on one line. */
function commandsWith(files: Readonly<Record<string, string>>) {
  const directory = directoryWith(files);
  return (line: string) => {
    const { code, stdout, stderr } = splitbrain(line.split(' '), { directory });
    return { code, output: (stderr + stdout).replace(/\s+/g, ' ') };
  };
}

const saying = (text: string, code = 0) => ({ code, output: expect.stringContaining(text) });
const without = (text: string, code = 0) => ({ code, output: expect.not.stringContaining(text) });
const linesOf = (events: readonly object[]) => events.map((event) => JSON.stringify(event)).join('\n');

describe('an option', () => {
  it('is refused in the place of a value, unless = makes it the value', () => {
    const command = commandsWith({ 'a.yaml': BRIEF });
    expect(command('run a.yaml --run-id --deny-warnings')).toEqual(saying('--run-id needs a value', 2));
    expect(command('run a.yaml --run-id=--deny-warnings')).toEqual(saying('PASS'));
  });

  it('gets a note if it replaces its own earlier value', () => {
    const command = commandsWith({ 'a.yaml': `${BRIEF}variants: { slow: {}, fast: { network.latency: 1ms } }` });
    expect(command('run a.yaml --variant slow --variant fast --deny-warnings')).toEqual(
      saying("'fast' replaces 'slow'"),
    );
    expect(command('run a.yaml --variant fast')).toEqual(without('replaces'));
  });
});

describe('check', () => {
  it.each([
    ['every-element', 'queue', '[7]', '1dequeue:null', '1dequeue:7'],
    ['set-full', 'set', '[7]', '0add:1 1read:[1]', '0add:1 1read:[1,7]'],
    ['counter-bounds', 'counter', '10', '0increment:1 1read:1', '0increment:1 1read:11'],
  ])('fails %s only if the initial value is lost', (condition, model, initial, lost, kept) => {
    const command = commandsWith({ lost: linesOf(oneByOne(lost)), kept: linesOf(oneByOne(kept)) });
    const options = `--model ${model} --condition ${condition} --initial ${initial}`;
    expect([command(`check lost ${options}`).code, command(`check kept ${options}`).code]).toEqual([1, 0]);
  });

  it.each([
    ['--fail observed', '--model queue', 'every-element', '0enqueue:1 1dequeue:1'],
    ['--witness', '--model queue', 'every-element', '0enqueue:1 1dequeue:1'],
    ['--initial {"a":1,"b":1}', '--model bank', 'constant-total', '0read:{"a":1,"b":1} 0read:{"a":1,"b":1}'],
    ['--initial 0', '--model register', 'eventual-convergence', '0write:1 0read:1 1read:1'],
  ])('remarks that %s has no effect, unless a condition uses it (%s)', (option, model, condition, operations) => {
    const command = commandsWith({ history: linesOf(oneByOne(operations)) });
    const line = `check history ${model} ${option} --condition ${condition} --deny-warnings`;
    expect(command(line)).toEqual(saying(`has no effect on ${condition}`));
    expect(command(`${line} --condition linearizable`)).toEqual(without('has no effect'));
  });

  it("does not take the state of a user's model for initial elements", () => {
    const command = commandsWith({
      history: linesOf(history('0(enqueue:2 0)enqueue 1(drain 1)drain:[2]')),
      'priorities.mjs': `import { modelNamed } from 'splitbrain';
        export default {
          ...modelNamed('queue'),
          name: 'priorities',
          initial: [[], []],
          apply([high, low], { f, value }) {
            if (f === 'enqueue') return { state: [high, [...low, value]], ok: true, value: null };
            return { state: [high, low.slice(1)], ok: true, value: low[0] ?? null };
          },
        };`,
    });
    expect(command('check history --model ./priorities.mjs')).toEqual(saying('every-element'));
  });

  it.each([
    ['counter-bounds', 'counter', '10', '0increment:1 1read:1'],
    ['set-full', 'set', '[7]', '0add:1 1read:[1]'],
    ['every-element', 'queue', '[7]', '0enqueue:1 1dequeue:1 1dequeue:null'],
  ])("remarks that %s ignores --initial with a user's model", (condition, model, initial, lost) => {
    const command = commandsWith({
      lost: linesOf(oneByOne(lost)),
      'own.mjs': `import { modelNamed } from 'splitbrain';
        const model = modelNamed('${model}');
        export default { ...model, apply: (state, operation) => model.apply(state, operation) };`,
    });
    const checked = (options: string) => command(`check lost --initial ${initial} ${options}`);
    expect(checked(`--model ./own.mjs --condition ${condition}`)).toEqual(
      saying(`--initial has no effect on ${condition}. To use it, check linearizable`),
    );
    expect(checked('--model ./own.mjs --condition linearizable')).toEqual(without('has no effect', 1));
    expect(checked(`--model ${model} --condition ${condition}`)).toEqual(without('has no effect', 1));
  });

  it('does not say that failed operations are unchecked if one causes the failure', () => {
    const events = history('0(add:1 0)add 0(add:2 0!add 1(read 1)read:[1,2]');
    const command = commandsWith({ history: linesOf(events) });
    const answer = command('check history --model set --condition set-full --fail observed');
    expect(answer).toEqual(saying('--fail observed has no effect on set-full', 1));
    expect(answer.output).not.toMatch(/not checked/);
  });
});

describe("a project's seeds", () => {
  const seedsIn = (report: string): number[][] =>
    JSON.parse(report).scenarios.map(({ runs }: { runs: { seed: number }[] }) => runs.map(({ seed }) => seed));
  const project = () =>
    directoryWith({
      'splitbrain.yaml': 'seeds: 2',
      'default.yaml': 'scenario: default\nprotocol: raft\nrun: { for: 1s }',
      'one.yaml': 'scenario: one\nprotocol: raft\nrun: { for: 1s, seed: 77 }',
      'several.yaml': 'scenario: several\nprotocol: raft\nrun: { for: 1s, seeds: [5, 9, 12] }',
    });
  const RUN = ['run', 'default.yaml', 'one.yaml', 'several.yaml'];
  const AS_WRITTEN = [[1, 2], [77], [5, 9, 12]];

  it.each([
    ['apply only to a scenario that names none', [], AS_WRITTEN],
    ['yield to --set', ['--set', 'run.seeds=7..7'], [[7], [7], [7]]],
    ['yield to --seeds', ['--seeds', '1'], [[1], [1], [1]]],
  ])('%s', (_, flags, seeds) => {
    const { stdout } = splitbrain([...RUN, ...flags, '--reporter', 'json'], { directory: project() });
    expect(seedsIn(stdout)).toEqual(seeds);
  });

  it('are the same in merged shards, which need no project file', () => {
    const directory = project();
    for (const part of [1, 2])
      splitbrain([...RUN, '--shard', `${part}/2`, '--reporter', `json=${part}.json`], { directory });
    const { stdout } = splitbrain(['merge', '1.json', '2.json', '--no-project', '--reporter', 'json'], { directory });
    expect(seedsIn(stdout)).toEqual(AS_WRITTEN);
  });
});

describe('the note on a field', () => {
  const COUNTER = `${BRIEF}clients: { workload: counter, keys: 3 }\n`;

  it.each(['run a.yaml', 'run a.yaml --quiet', 'run a.yaml --variant nodes=3', 'validate a.yaml'])(
    'shows once in %s, and is not a warning',
    (line) => {
      const { code, output } = commandsWith({ 'a.yaml': `${COUNTER}matrix: { nodes: [3, 5] }` })(
        `${line} --deny-warnings`,
      );
      expect([code, output.match(/no effect on the workload/g)?.length], output).toEqual([0, 1]);
    },
  );

  it('is the reason in a CSV report only if there is no other', () => {
    const command = commandsWith({ 'a.yaml': COUNTER, 'b.yaml': `${COUNTER}expect: { always: [election-safety] }` });
    expect(command('run a.yaml --reporter csv')).toEqual(saying(",pass,line 5: 'clients.keys' has no effect"));
    expect(command('run b.yaml --reporter csv')).toEqual(saying(',pass,"not checked: '));
  });

  it('has one annotation for all variants, and so leaves room for other notices', () => {
    const command = commandsWith({
      'a.yaml': `${COUNTER}matrix: { network.latency: [1ms, 2ms, 3ms, 4ms], protocol.heartbeat: [40ms, 50ms, 60ms] }`,
      'b.yaml': 'scenario: b\nprotocol: raft\nskip: broken',
    });
    const { output } = command('run a.yaml b.yaml --reporter github');
    expect(output.match(/(?<=::notice file=)[\w.]+/g)).toEqual(['b.yaml', 'a.yaml']);
  });

  it('leaves each variant its own failure', () => {
    const variants = 'variants: { calm: {}, lossy: { network.loss: 10% } }\nexpect: { never: [message-lost] }';
    const answer = commandsWith({ 'a.yaml': COUNTER + variants })('run a.yaml');
    expect(answer).toEqual(saying('no effect on the workload', 1));
    expect(answer.output).toMatch(/replay \S+ .*--variant lossy|replay \S*lossy/);
  });
});

describe('a command', () => {
  it('names the values of --set that a hunt of several scenarios discards', () => {
    const command = commandsWith({ 'a.yaml': `${RAFT}variants: { a: {}, b: { nodes: 3 } }` });
    const line = 'hunt a.yaml --seeds 1 --set run.for=2s --set protocol.heartbeat=40ms';
    const { output } = command(line);
    expect(output.match(/--set \S+(?= has no effect)/g)).toEqual(['--set run.for']);
    expect(command(`${line} --variant a`)).toEqual(without('has no effect'));
  });

  it('names the hunts that discard a value of --set, unless all of them do', () => {
    const command = commandsWith({
      'a.yaml': BRIEF,
      'b.yaml': 'scenario: b\nprotocol: paxos',
      'program.yaml': 'scenario: program\nprotocol: { main: ./main.mjs }\nnodes: 1\nrun: { for: 1s, seeds: 1 }',
      'main.mjs': 'export default async function () {}',
    });
    const noteOf = (files: string) => command(`hunt ${files} --seeds 1 --set run.for=2s`).output;
    expect(noteOf('a.yaml program.yaml')).toContain('--set run.for has no effect on the hunt of a.yaml.');
    expect(noteOf('a.yaml b.yaml')).toContain('--set run.for has no effect on this hunt.');
  });

  it('does not call a section of --set ineffective if a hunt uses a part of it', () => {
    const command = commandsWith({ 'a.yaml': `${RAFT}variants: { a: {}, b: { nodes: 3 } }` });
    expect(command('hunt a.yaml --seeds 1 --set clients={"workload":"counter","rate":"5/s"}')).toEqual(
      without('has no effect'),
    );
  });

  it("says that the time budget has left out some of a hunt's seeds", () => {
    const command = commandsWith({ 'a.yaml': 'scenario: a\nprotocol: paxos' });
    expect(command('hunt a.yaml --seeds 10000000 --time-budget 1s').output).toContain(
      'of 10,000,000 seeds did not run',
    );
    expect(command('hunt a.yaml --seeds 1 --time-budget 1h')).toEqual(without('did not run'));
  });

  it('says that walks do not look for the goal of a scenario', () => {
    const command = commandsWith({ 'goal.yaml': `${RAFT}explore: { reach: snapshot-taken }`, 'plain.yaml': RAFT });
    expect(command('explore goal.yaml --steps 4 --walks 100').output).toContain("'explore.reach'");
    expect(command('explore plain.yaml --steps 4 --walks 100').output).not.toContain('explore.reach');
  });

  it('names the options that do not apply to a trace or to a trend', () => {
    const command = commandsWith({ 'a.yaml': BRIEF });
    command('run a.yaml --seed 1 --trace t.ndjson --reporter json=r.json');
    const trend = 'merge --trend throughput r.json r.json';
    expect(command('replay t.ndjson --seed 5 --bug vote-not-persisted --set nodes=9')).toEqual(
      saying('ignoring --seed, --set, --bug,'),
    );
    expect(command(`${trend} --deny-warnings --tolerance 1% --hunt --run-id other`)).toEqual(
      saying('ignoring --run-id, --hunt, --tolerance, --deny-warnings,'),
    );
    expect([command('replay t.ndjson --node n1'), command(trend)]).toEqual([without('ignoring'), without('ignoring')]);
  });

  it("says that it does not compare while it renews the project's baseline", () => {
    const command = commandsWith({ 'a.yaml': BRIEF, 'splitbrain.yaml': 'scenarios: [a.yaml]\nbaseline: main.json' });
    expect(command('run --reporter baseline=main.json')).toEqual(saying('renews main.json, so it does not compare'));
    expect(command('run --reporter baseline=other.json')).toEqual(without('does not compare'));
  });
});

it("the library's check prints warnings on standard error, unless it has onWarning", () => {
  const scenario = {
    scenario: 'a',
    protocol: 'raft',
    run: { for: '1s' },
    faults: [{ at: '100ms', crash: 'n1', for: '10ms' }],
    expect: { metrics: { 'operation-latency.max': { atMost: '1h' } } },
  };
  const program = `import { check } from '${pathToFileURL(join(root, 'dist', 'check.js'))}';
    for (const onWarning of [undefined, () => {}]) await check(${JSON.stringify(scenario)}, { seeds: 1, jobs: 1, onWarning });`;
  const directory = directoryWith({ 'program.mjs': program });
  const { status, stderr } = spawnSync(process.execPath, ['program.mjs'], { cwd: directory, encoding: 'utf8' });
  expect([status, stderr.match(/warning/g)], stderr).toEqual([0, ['warning']]);
});
