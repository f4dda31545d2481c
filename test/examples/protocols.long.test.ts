// Users copy the example protocols, so none of them may print a warning.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { directoryWith, root, splitbrain } from '../cli/binary.ts';
import { sized } from '../size.ts';

const examplesIn = (folder: string, code: number) =>
  readdirSync(join(root, 'examples', folder))
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => [`examples/${folder}/${name}`, code] as const);

// Each changed rule is a bug, which its scenario shows.
const examples = [...examplesIn('protocols', 0), ...examplesIn('changed-rules', 1)];

it.each(examples)('%s has no warning, and exits with %i under --deny-warnings', (file, expected) => {
  const seeds = sized(['--seeds', '3'], []);
  const args = ['run', join(root, file), '--deny-warnings', '--reporter', 'json', ...(expected === 0 ? seeds : [])];
  const { code, stdout } = splitbrain(args, { directory: directoryWith({}) });
  const diagnostics = JSON.parse(stdout).scenarios.flatMap((scenario: { diagnostics: [] }) => scenario.diagnostics);
  expect(diagnostics.filter(({ severity }: { severity: string }) => severity !== 'note')).toEqual([]);
  expect(code).toBe(expected);
});

it('examples/protocols/lock.js, whose scenario is in the manual, passes with --deny-warnings', () => {
  const protocol = JSON.stringify(join(root, 'examples/protocols/lock.js'));
  const directory = directoryWith({ 'a.yaml': `scenario: a\nprotocol: ${protocol}\nrun: { for: 1s, seeds: 1..3 }` });
  const { code, stdout } = splitbrain(['run', 'a.yaml', '--deny-warnings'], { directory });
  expect(code, stdout).toBe(0);
});

it("warns about the unknown scenario of a user's own planted bug, but not about inherited ones", () => {
  const protocol = `import { defineProtocol, protocols } from 'splitbrain';
    const raft = protocols.find(({ name }) => name === 'raft');
    const own = { ...raft.bugs[0], name: 'own-bug', node: class extends raft.node {}, shownBy: 'misspelt' };
    export default defineProtocol({ ...raft, name: 'own', bugs: [...raft.bugs, own] });`;
  const directory = directoryWith({ 'own.mjs': protocol, 'a.yaml': 'scenario: a\nprotocol: ./own.mjs' });
  const { stdout, stderr } = splitbrain(['validate', 'a.yaml'], { directory });
  expect(`${stdout}${stderr}`.match(/bug \S+, shownBy/g)).toEqual(['bug own-bug, shownBy']);
});
