import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CrashState } from '../../../../src/core/sim/disk/disk-health.ts';
import type { Durability } from '../../../../src/programs/os/fs/durability.ts';
import { Fingerprints } from '../../../../src/programs/os/fs/fingerprint.ts';
import type { RegularFile } from '../../../../src/programs/os/fs/inodes.ts';
import { sized } from '../../../size.ts';
import { Machine } from './machine.ts';

const STATES: readonly CrashState[] = ['lost', 'kept', 'latest', 'partial', 1, 2];
const CALLS = ['append', 'overwrite', 'truncate', 'rename', 'remove', 'sync', 'sync-range', 'sync-directory'] as const;
type Step = readonly [call: (typeof CALLS)[number], name: string, size: number];

function apply(machine: Machine, [call, name, size]: Step): void {
  const { storage, root: directory } = machine;
  const file = directory.get(name) as RegularFile | undefined;
  if (call === 'append' || file === undefined) machine.append(name, name.repeat(size));
  else if (call === 'overwrite') storage.write(file, size >> 1, Buffer.alloc(size, size));
  else if (call === 'truncate') storage.resize(file, size - 1);
  else if (call === 'rename') storage.rename({ directory, name }, { directory, name: name === 'a' ? 'b' : 'a' }, file);
  else if (call === 'remove') storage.remove({ directory, name }, file);
  else if (call === 'sync-range') storage.sync(file, { range: { at: size, length: 1 } });
  else storage.sync(call === 'sync' ? file : directory);
}

function afterCrash(durability: Durability, steps: readonly Step[], state: CrashState) {
  const machine = new Machine(1, durability);
  for (const step of steps) apply(machine, step);
  machine.disk.health.crashState = state;
  return machine.restart().contents;
}

it('previews exactly what a power failure leaves, and gives different contents different fingerprints', async () => {
  const step = fc.tuple(fc.constantFrom(...CALLS), fc.constantFrom('a', 'b'), fc.integer({ min: 1, max: 6000 }));
  const property = fc.property(fc.constantFrom('posix', 'ext4'), fc.array(step), (durability, steps) => {
    const machine = new Machine(1, durability);
    const fingerprints = new Fingerprints();
    const seen = new Map<string, object>();
    const inspect = () => ({ contents: machine.contents, fingerprint: fingerprints.of(machine.root, false) });
    for (const [index, each] of steps.entries()) {
      apply(machine, each);
      for (const state of STATES) {
        const { contents, fingerprint } = machine.storage.preview(state, inspect);
        expect(contents).toEqual(afterCrash(durability, steps.slice(0, index + 1), state));
        expect(seen.get(fingerprint) ?? contents).toEqual(contents);
        seen.set(fingerprint, contents);
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: sized(100, 3000) });
});
