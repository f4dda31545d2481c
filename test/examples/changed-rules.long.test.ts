import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';
import { page, section, writeFiles } from '../docs/excerpts.ts';

const text = page('teaching/changing-a-rule.md');

// `test/docs/docs.long.test.ts` runs the changed protocols.
it.each([
  ['Raft', 'raft'],
  ['Two-phase commit', 'two-phase-commit'],
])('the example under "%s" passes with the built-in protocol', (heading, protocol) => {
  const [, yaml] = /^```yaml\n(.*?)^```$/ms.exec(section(text, heading))!;
  const [scenario] = scenariosOf(yaml!.replace(/\.\/[\w-]+\.mjs/, protocol));
  expect(runSeed(scenario!, 1).result.verdict).toBe('pass');
});

it.each([
  ['broken-promise', 'paxos', 'n2 votes for X in ballot (1, n1) this breaks the rule'],
  ['no-adoption', 'multi-paxos', 'n3 proposes no-op in slot 1 this breaks the rule'],
  ['own-state', 'three-phase-commit', 'ac1-agreement'],
  ['hasty', 'primary-backup', 'no backup acknowledged it'],
  ['no-margin', 'heartbeat', 'a false positive'],
])('the example %s fails, but passes with the built-in %s', (name, protocol, sentence) => {
  const file = `examples/changed-rules/${name}.yaml`;
  const { code, stdout } = splitbrain(['replay', file, '--summary']);
  expect(code).toBe(1);
  expect(stdout.replace(/\s+/g, ' ')).toContain(sentence);
  const [scenario] = scenariosOf(readFileSync(file, 'utf8').replace(`./${name}.mjs`, protocol));
  expect(runSeed(scenario!, 1).result.verdict).toBe('pass');
});

it('a saved example does not fail once its bug is fixed, and a step that does not apply is never saved', () => {
  const directory = temporaryDirectory();
  const edit = (file: string, from: string | RegExp, to: string) =>
    writeFileSync(join(directory, file), readFileSync(join(directory, file), 'utf8').replace(from, to));
  const run = () => splitbrain(['run', 'longest-log.yaml', '--keep', 'kept', '--jobs', '1'], { directory });
  writeFiles(section(text, 'Raft'), directory);
  // Only a leader sends this message.
  edit('longest-log.yaml', 'flush]', 'flush except AppendEntries, deliver n3 n1 AppendEntries]');
  expect(run().code).toBe(1);
  const saved = readdirSync(join(directory, 'kept'));

  edit('longest-log.mjs', /.*isUpToDate.*/, '');
  const { code, stderr } = run();
  expect(code).toBe(3);
  expect(stderr).toMatch(/UNDECIDED.*a step no longer applies/);
  expect(readdirSync(join(directory, 'kept'))).toEqual(saved);
});

it('a given state that cannot occur is not saved as a regression', () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'a.yaml'), '{ scenario: a, protocol: raft, nodes: 3, given: { n1: { log: [2, 1] } } }');
  expect(splitbrain(['run', 'a.yaml', '--keep', 'kept', '--jobs', '1'], { directory }).code).toBe(1);
  expect(existsSync(join(directory, 'kept'))).toBe(false);
});
