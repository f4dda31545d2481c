import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { HuntResult } from '../../../src/tools/hunt/generate/result.ts';
import { builtInProject, project } from './project.ts';
import { calmScenario, store } from './store.ts';

it('hunts each configuration once, says what it skipped, and gives the same result in shards', () => {
  const { cli, json } = project({
    'tests/b/crash.yaml': `${calmScenario('../../store.js', 'crash')}clients: { rate: 9/s }\nfaults: [{ at: 100ms, crash: n1 }]\n`,
    'tests/c.yaml': `${calmScenario('../store.js', 'lossy')}matrix: { network.loss: [1%] }\n`,
    'tests/d.yaml': `${calmScenario('../store.js', 'broken')}expect: { violated: [linearizable] }\n`,
    'tests/e.yaml': `${calmScenario('../store.js', 'later')}skip: true\n`,
  });
  const { verdict, configurations, skipped }: HuntResult = json('hunt');
  expect(verdict).toBe('pass');
  expect(configurations!.map(({ name, seeds }) => `${name} ${seeds.run}`)).toEqual(['store 12', 'store-2 12']);
  expect(skipped!.map(({ name, reason }) => `${name} ${reason}`)).toEqual([
    'later sets skip',
    'crash has the same configuration as calm',
    'broken expects a violation',
  ]);
  for (const index of [1, 2]) cli(`hunt --shard ${index}/2 --reporter json=${index}.json`);
  const merged = json('merge 1.json 2.json');
  const work = ({ seeds, evidence }: HuntResult) => [seeds, evidence!.operations, evidence!.faults];
  expect(merged.configurations!.map(work)).toEqual(configurations!.map(work));
  expect(cli('hunt --grep broken')).toMatchObject({ code: 3, stdout: expect.stringContaining('nothing was hunted') });
});

it("hunts a file that is named alone, even if it is the project's only scenario", () => {
  const { json } = project({
    'splitbrain.yaml': 'scenarios: [tests/a.yaml]\njobs: 1\nhunt: { scenarios: [other.yaml] }\n',
    'other.yaml': 'scenario: other\nprotocol: paxos\n',
  });
  expect(JSON.stringify(json('hunt tests/a.yaml --seeds 1'))).not.toContain('paxos');
});

it('hunts a planted bug if no correct scenario is selected, and otherwise prints a command that does', () => {
  const planted = 'scenario: planted\nprotocol: raft\nbug: grants-any-log\nnodes: 3\nrun: { for: 1s, seed: 1 }\n';
  const { cli, json } = project({
    'planted.yaml': planted,
    'known.yaml': `${planted}expect: { violated: [leader-completeness] }\n`,
  });
  expect(json('hunt planted.yaml tests --seeds 1').skipped).toMatchObject([{ reason: 'enables a planted bug' }]);
  const { stdout } = cli('run known.yaml --hunt');
  expect(stdout.replace(/\s+/g, ' ')).toContain('npx splitbrain hunt known.yaml');
  expect(cli('run planted.yaml --hunt')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('hunt of planted.yaml  violates'),
  });
});

it('fails a sweep until the finding is fixed, and stores no position', () => {
  const { directory, cli, write } = project({ 'store.js': store({ isDurable: false }) });
  const failed = cli('run --hunt --reporter json=report.json');
  expect(failed).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('hunt of tests/a.yaml  violates linearizable'),
  });
  expect(JSON.parse(readFileSync(join(directory, 'report.json'), 'utf8')).verdict).toBe('fail');
  expect(cli('merge report.json').code).toBe(1);
  write('store.js', store({ isDurable: true }));
  const fixed = cli('run --hunt');
  expect(fixed).toMatchObject({ code: 0, stdout: expect.stringContaining('no longer fails') });
  expect(fixed.stderr).not.toContain('store-linearizable.yaml');
  expect(readdirSync(join(directory, 'corpus'))).toEqual(['store-linearizable.original', 'store-linearizable.yaml']);
});

it("saves a finding once in the project's corpus, or else in the directory of --keep", () => {
  const { directory, cli, read, write } = project({ 'store.js': store({ isDurable: false }) });
  const files = ['store-linearizable.original', 'store-linearizable.yaml'];
  expect(cli('run --hunt --keep kept --reporter json=report.json').stdout).toContain('corpus/store-linearizable.yaml');
  expect(cli('merge report.json --hunt --keep kept').stdout).toContain('still fails');
  expect(readdirSync(join(directory, 'corpus'))).toEqual(files);
  expect(existsSync(join(directory, 'kept'))).toBe(false);

  write('splitbrain.yaml', read('splitbrain.yaml').replace(', corpus: corpus', ''));
  expect(cli('run --hunt --keep kept').stdout).toContain('kept/store-linearizable.yaml');
  expect(cli('merge report.json --hunt --keep kept').stderr).toContain('✖ FAILS  kept/store-linearizable.yaml');
  expect(readdirSync(join(directory, 'kept'))).toEqual(files);
});

/** A protocol without properties, in which the others lead once a node has restarted. Several leaders may be its design. */
const USURPING = `import { defineProtocol, Node } from 'splitbrain';
class Member extends Node {
  starts = this.disk.cell('starts', 0);
  onStart() {
    this.starts.value += 1;
    this.becomes(this.id === 0 ? 'leader' : 'follower', { epoch: 0 });
    if (this.starts.value > 1) this.broadcast({ type: 'Back' });
  }
  onBack() {
    this.becomes('leader', { epoch: 0 });
  }
}
export default defineProtocol({
  name: 'store', about: 'Gains leaders.', node: Member, nodes: 3, receives: { Back: true }, timers: {}, disk: ['starts'],
  heldRoles: ['leader', 'follower'], leaderRole: 'leader',
});
`;

it('fails with --deny-warnings if the hunt warns about a stop, also when the shards had that flag', () => {
  const { cli } = project({
    'store.js': USURPING,
    'tests/a.yaml': `${calmScenario('../store.js')}expect: { always: [] }\n`,
    'splitbrain.yaml': 'scenarios: [tests]\njobs: 1\nhunt: { seeds: 8 }\n',
  });
  expect(cli('run --hunt')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(
      /no failure in 8 seeds, with \d warnings?:\s+leader\s+stopped\s+for\s+good;\s+'run\s+--deny-warnings'/,
    ),
  });
  expect(cli('run --hunt --deny-warnings').code).toBe(1);
  expect(cli('run --deny-warnings --shard 1/1 --reporter json=1.json').code).toBe(0);
  expect(cli('merge 1.json --hunt').code).toBe(1);
});

it('gives a stop that is only a warning a headline, a shrunk file and a command, also when shards are merged', () => {
  const { cli, json, directory } = project({ 'store.js': USURPING });
  const { code, stdout } = cli(
    'hunt ./store.js --seeds 8 --jobs 1 --shard 1/1 --reporter default --reporter json=1.json',
  );
  expect([code, stdout]).toEqual([0, expect.stringMatching(/^◌ NOT EVERYTHING WORKS AGAIN/)]);
  expect(stdout).toContain('leader in 8 seeds');
  expect(stdout).not.toContain('nothing is checked');
  const [, command] = /^Reproduce: npx splitbrain (.*)$/m.exec(stdout)!;
  expect(cli(command!).stdout).toMatch(/are\s+leader\s+at\s+once/);
  const [stop] = (json('merge 1.json') as HuntResult).stops!;
  expect(stop).toMatchObject({ property: 'leader', severity: 'warning', isShrunk: true, needs: 'crash' });
  expect(cli(`shrink ${stop!.file} --max-runs 5 -o smaller.yaml`).code).toBe(0);
  expect(readFileSync(join(directory, 'smaller.yaml'), 'utf8')).toContain('in which leader stops');
});

it('prints the verdict of a passing gate once and last, and calls a note what --deny-warnings accepts', () => {
  const { cli } = project({
    'store.js': store({ isDurable: true })
      .replace('this.hasRecovered = true', "this.mark('recovered')")
      .replace('timers: {},', "timers: {}, marks: { recovered: 'A restart.' },"),
    'tests/a.yaml': `${calmScenario('../store.js')}expect: { never: [recovered] }\n`,
  });
  const { code, stdout } = cli('run --hunt --hunt-seeds 4 --deny-warnings');
  expect([code, stdout]).toEqual([0, expect.stringContaining("◌ the hunt reached the mark 'recovered'")]);
  expect(stdout).not.toContain('warning');
  expect(stdout).toMatch(/hunt of tests.a.yaml +no failure in 4 seeds\n.*\n\n✔ PASS +2 passed\n$/s);
  expect(cli('run --hunt-seeds 4')).toMatchObject({ code: 2, stderr: expect.stringContaining('requires --hunt') });
});

it('denies a warning of a hunt that is not about a stop, also in a stored report', () => {
  const { cli } = project({
    'store.js': store({ isDurable: true }).replace("promises: () => ['linearizable']", 'promises: () => []'),
    'tests/a.yaml': `${calmScenario('../store.js')}expect: { eventually: [{ progress: true, within: forever }] }\n`,
  });
  const { code, stdout } = cli('run --hunt --hunt-seeds 4 --reporter default --reporter json=report.json');
  expect([code, stdout]).toEqual([0, expect.stringContaining('no failure in 4 seeds, with 1 warning')]);
  expect(cli('merge report.json --deny-warnings').stdout).toMatch(/✖ FAIL +hunt of tests.a.yaml/);
});

it('takes a directory of bundled scenarios', () => {
  expect(
    builtInProject({}).json('hunt scenarios/paxos --grep happy-path --seeds 4 --jobs 1').configurations,
  ).toHaveLength(1);
});

it('is inconclusive if the time budget ends before the seeds do', () => {
  expect(project().cli('hunt --seeds 100000000 --time-budget 500ms').code).toBe(3);
});

it('injects the same faults with a named nemesis as without one', () => {
  const plain = 'scenario: a\nprotocol: ./store.js\n';
  const { json } = project({ 'plain.yaml': plain, 'named.yaml': `${plain}nemesis: default\n` });
  expect(json('hunt named.yaml --seeds 8 --jobs 1').evidence).toEqual(
    json('hunt plain.yaml --seeds 8 --jobs 1').evidence,
  );
});

it.each([
  ['hunt: { seeds: many }', "'hunt.seeds'"],
  ['hunt: { seed: 5 }', "'seeds'"],
  ['hunt: true', '{ seeds: 1000'],
])('refuses `%s` in the project file', (setting, message) => {
  const { cli } = builtInProject({ 'splitbrain.yaml': `scenarios: [tests]\n${setting}\n` });
  expect(cli('hunt')).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});

it('a passing gate names files and variants, and says once what its hunts did and did not check', () => {
  const { cli } = builtInProject({
    'tests/a.yaml': `scenario: detector
protocol: heartbeat
run: { for: 1s, seeds: 1 }
variants: { two: { nodes: 2 }, three: { nodes: 3 } }`,
  });
  const { code, stdout } = cli('run --hunt --hunt-seeds 12 --reporter json=report.json');
  const [table, account, limits, ...rest] = stdout.split('\n\n').map((block) => block.replace(/\s+/g, ' '));
  expect([code, rest]).toEqual([0, ['Held: 1 liveness property (eventual-strong-accuracy).', '✔ PASS 4 passed ']]);
  expect(table).toMatch(/^✔ PASS tests.a.yaml\[two\] .* hunt of tests.a.yaml\[three\] /);
  expect(account).toMatch(/^not checked strong-completeness, .* \(in detector\)$/);
  expect(limits).toContain('[two] did not check strong-completeness');
  expect(limits!.match(/would have seen/g)).toHaveLength(1);
  expect(cli('merge report.json --reporter verbose').stdout).toContain('hunt of tests/a.yaml[two] checked');
});

it('a hunt notes where its preset was not compared with the product', () => {
  const { json } = builtInProject({ 'tests/a.yaml': 'scenario: a\nprotocol: { preset: etcd, snapshotEvery: 100 }' });
  expect(JSON.stringify(json('hunt tests/a.yaml --seeds 1').diagnostics)).toContain("compared for 'snapshotEvery'");
});
