/** msync(2) and a write with O_DSYNC make only their own pages durable, and the size that is needed to read them. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Durability } from '../../../../src/programs/os/fs/durability.ts';
import { sized } from '../../../size.ts';
import { Machine } from './machine.ts';

const PAGE = 4096;
const PAGES = [0, 1, 2];

interface Step {
  readonly verb: 'write' | 'sync' | 'truncate';
  readonly at: number;
  readonly length: number;
}

const letterOf = (index: number) => String.fromCharCode(65 + index);
const touches = ({ at, length }: Step, page: number) => at < (page + 1) * PAGE && at + length > page * PAGE;

function machineAfter(initial: string, steps: readonly Step[], durability: Durability, seed: number): Machine {
  const machine = new Machine(seed, durability);
  machine.append('a', initial);
  machine.storage.sync(null);
  const file = machine.files.open(machine.root, 'a', { write: true });
  for (const [index, { verb, at, length }] of steps.entries()) {
    if (verb === 'write') file.write(Buffer.alloc(length, letterOf(index)), at);
    else if (verb === 'truncate') file.truncate(at);
    else file.sync({ dataOnly: true, range: { at, length } });
  }
  return machine;
}

/** Each page independently has its contents at its last sync, or any later ones. A state has one letter for each page. */
function legalStates(steps: readonly Step[]): Set<string> {
  let states = [''];
  for (const page of PAGES) {
    let letters = ['-'];
    for (const [index, step] of steps.entries())
      if (touches(step, page)) letters = step.verb === 'sync' ? letters.slice(-1) : [...letters, letterOf(index)];
    states = states.flatMap((state) => letters.map((letter) => state + letter));
  }
  return new Set(states);
}

describe.each(['posix', 'ext4'] as const)('after syncs of ranges on %s', (durability) => {
  it('a write survives if each of its pages was synced separately', () => {
    const syncs = PAGES.map((page): Step => ({ verb: 'sync', at: page * PAGE, length: PAGE }));
    const steps: Step[] = [{ verb: 'write', at: 0, length: 3 * PAGE }, ...syncs];
    for (let seed = 0; seed < 20; seed += 1)
      expect(machineAfter('-'.repeat(3 * PAGE), steps, durability, seed).restart().contents.a).toBe(
        'A'.repeat(3 * PAGE),
      );
  });

  it('crashes leave every legal state of overwritten pages, and no other', async () => {
    const step = fc.record<Step>({
      verb: fc.constantFrom('write', 'sync'),
      at: fc.constantFrom(0, PAGE),
      length: fc.constantFrom(PAGE, 2 * PAGE),
    });
    const property = fc.property(fc.array(step, { minLength: 3, maxLength: 4 }), (steps) => {
      const legal = legalStates(steps);
      const seen = new Set<string>();
      for (let seed = 0; seed < 30 || (seed < 20_000 && seen.size < legal.size); seed += 1) {
        const { a } = machineAfter('-'.repeat(3 * PAGE), steps, durability, seed).restart().contents;
        seen.add(PAGES.map((page) => a![page * PAGE]).join(''));
      }
      expect(seen).toEqual(legal);
    });
    await fc.assert(property, { seed: 1, numRuns: sized(15, 300), endOnFailure: true });
  });

  it('a synced page survives, whatever appends and truncations came before', async () => {
    const step = fc.record<Step>({
      verb: fc.constantFrom('write', 'write', 'sync', 'truncate'),
      at: fc.nat(3 * PAGE),
      length: fc.integer({ min: 1, max: 2 * PAGE }),
    });
    const property = fc.property(fc.array(step), fc.constantFrom(...PAGES), fc.nat(), (steps, page, seed) => {
      const machine = machineAfter('', [...steps, { verb: 'sync', at: page * PAGE, length: 1 }], durability, seed);
      // A hole at the end of the page is not data, so the file may end before it.
      const read = () => machine.contents.a!.slice(page * PAGE, (page + 1) * PAGE).padEnd(PAGE, '\0');
      const synced = read();
      machine.restart();
      expect(read()).toBe(synced);
    });
    await fc.assert(property, { seed: 1, numRuns: sized(400, 20_000) });
  });

  it('an append can be lost although a later header was synced', () => {
    const steps: Step[] = [
      { verb: 'write', at: PAGE, length: 1 },
      { verb: 'write', at: 0, length: 1 },
      { verb: 'sync', at: 0, length: 1 },
    ];
    const states = Array.from(
      { length: 30 },
      (_, seed) => machineAfter('-', steps, durability, seed).restart().contents.a,
    );
    expect(states).toContain('B');
  });
});
