import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { appliesTo, hasFailover, PRESET_SEEDS, PRODUCTS, scenarioOf } from '../../scripts/preset-faults.js';
import type { Difference } from '../../src/core/protocol/presets/preset.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { FAILOVER_FAULTS } from '../../src/protocols/presets/failover-faults.ts';
import { findPreset } from '../../src/protocols/presets/index.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

const page = readFileSync(new URL('./failovers.md', import.meta.url), 'utf8');

/** Returns the cells of the preset and of the system, which have the form `failovers/seeds`. */
function cellsOf(fault: string, productIndex: number): readonly string[] {
  const row = page.split('\n').find((line) => line.startsWith(`|\`${fault}\`|`))!;
  const cells = row.split('|').slice(2);
  return cells.slice(2 * productIndex, 2 * productIndex + 2);
}

/** Returns whether the seeds of a cell include one with a failover, and one without. */
function outcomesOf(cell: string): readonly boolean[] {
  const [failovers, seeds] = cell.split('/').map(Number);
  return [...(failovers! > 0 ? [true] : []), ...(failovers! < seeds! ? [false] : [])];
}

/**
 * The table compares only whether another node takes over. A difference at a mark changes the length of an outage, and
 * after a jump of its clock, the same leader takes its lock again.
 */
function keepsTheLeader({ concerns }: Difference): boolean {
  if (typeof concerns === 'string') return false;
  return 'mark' in concerns || ('verb' in concerns && concerns.modifier === 'jump');
}

describe.each(Object.keys(PRODUCTS).map((product, index) => ({ product, index })))(
  'the preset $product (failovers.md)',
  ({ product, index }) => {
    it.each(FAILOVER_FAULTS.filter((fault) => appliesTo(product, fault)))(
      'agrees with the product on a failover after %s, or says that it differs',
      (fault) => {
        const [scenario] = scenariosOf(scenarioOf('preset', product, fault));
        const results = Array.from({ length: PRESET_SEEDS }, (_, seed) => runSeed(scenario!, seed + 1).result);
        const [preset, system] = cellsOf(fault, index);
        expect(`${results.filter(hasFailover).length}/${PRESET_SEEDS}`).toBe(preset);

        const sweep = new Sweep(scenario!, { seedsArePartial: false });
        for (const result of results) sweep.add(result);
        const messages = sweep.finish().diagnostics.map(({ message }) => message);
        const unrelated = findPreset(product)!.differences!.filter(keepsTheLeader);
        const notes = messages.filter((message) => !unrelated.some(({ note }) => note === message));
        const hasNote = notes.some((message) => message.startsWith(`preset ${product} `));
        const differs = outcomesOf(system!).some((outcome) => !outcomesOf(preset!).includes(outcome));
        expect(hasNote).toBe(differs);
      },
    );
  },
);
