import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from './binary.ts';

function runWith(onStart: string) {
  const directory = temporaryDirectory();
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(root, join(directory, 'node_modules', 'splitbrain'), 'junction');
  const protocol = `import { defineProtocol, Node } from 'splitbrain';
class Sweeper extends Node {
  onStart() { ${onStart}; }
  onSweepTimeout() { this.setTimer('Sweep', 45_000_000); }
}
export default defineProtocol({ name: 'a', about: 'Sweeps.', node: Sweeper, nodes: 1, receives: {}, timers: { Sweep: true } });`;
  writeFileSync(join(directory, 'a.mjs'), protocol);
  writeFileSync(join(directory, 'a.yaml'), 'scenario: a\nprotocol: ./a.mjs\nrun: { seeds: 2 }\n');
  return splitbrain(['run', 'a.yaml'], { directory });
}

it("the default run covers five periods of a user's timer", () => {
  expect(runWith("this.setTimer('Sweep', 45_000_000)").stdout).toContain('228 s virtual');
});

it('a handler that ends its process while its periods are measured does not end the command', () => {
  const { code, stdout, stderr } = runWith('process.exit(0)');
  expect(code).not.toBe(0);
  expect(stdout + stderr).toContain('process.exit');
});
