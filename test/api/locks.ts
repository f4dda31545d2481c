import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { reloadProtocols } from '../../src/api/node/index.ts';
import { root } from '../cli/binary.ts';

/** Statements that run before n1 handles a request for its lock. */
export const behaviours = {
  correct: '',
  alwaysGrants: 'this.holder = null;',
  sometimesGrants: 'if (this.random() < 0.2) this.holder = null;',
  /** The same bug, but each seed draws different numbers. */
  sometimesGrantsShifted: 'if (this.random() > 0.8) this.holder = null;',
  exits: 'if (this.random() < 0.2) process.exit(0);',
  undecidable: "this.observe({ kind: 'lock:unclear' });",
} as const;

/** Writes `lock.js` and `lock.yaml`, and returns the path of the scenario. */
export function writeLock(directory: string, behaviour: keyof typeof behaviours, more = ''): string {
  const protocol = `
import { defineProtocol, Node } from 'splitbrain';
export default defineProtocol({
  name: 'lock',
  about: 'n1 grants a lock to one of the other nodes.',
  nodes: 3,
  node: class extends Node {
    holder = null;
    onStart() { if (this.id !== 0) this.send(0, { type: 'Ask' }); }
    onAsk(from) {
      ${behaviours[behaviour]}
      if (this.holder !== null) return this.mark('refused');
      this.holder = from;
      this.send(from, { type: 'Grant' });
    }
    onGrant() { this.observe({ kind: 'lock:held' }); }
  },
  receives: { Ask: true, Grant: true },
  timers: {},
  marks: { refused: 'A request was refused.' },
  properties: [{
    name: 'one-holder',
    about: 'At most one node holds the lock.',
    source: 'This test.',
    create: ({ violate, inconclusive }) => ({
      holders: 0,
      onLockHeld(node) { if (++this.holders > 1) violate([node], 'Two nodes hold the lock.'); },
      onLockUnclear() { inconclusive('out of steps'); },
    }),
  }],
});
`;
  // Vitest imports the file in this process, and resolves packages by itself.
  const installed = join(directory, 'node_modules', 'splitbrain');
  mkdirSync(join(directory, 'node_modules'), { recursive: true });
  if (!existsSync(installed)) symlinkSync(root, installed, 'junction');
  writeFileSync(join(directory, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(directory, 'lock.js'), protocol);
  const file = join(directory, 'lock.yaml');
  writeFileSync(
    file,
    `scenario: lock\nprotocol: ./lock.js\nnodes: 3\nrun: { for: 1s, settle: 0s, seeds: 1..20 }\n${more}`,
  );
  reloadProtocols();
  return file;
}
