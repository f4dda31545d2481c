import { millions } from '../../core/base/text/quantities.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { sizeOf } from '../../core/scenario/size.ts';
import { labelOf } from '../../report/label.ts';

/**
 * The memory that one operation occupies in the history, the servers' logs and the checkers until its run has been
 * checked.
 */
const BYTES_OF_OPERATION = 700;

/**
 * Before a sweep starts, warns about runs that will not fit into the heap. Such runs would otherwise fail only when
 * they are nearly complete.
 */
export function forecastMemory(scenarios: readonly Scenario[], heapBytes: number): readonly string[] {
  return scenarios.flatMap((scenario) => {
    const { operations } = sizeOf(scenario);
    const needed = operations * BYTES_OF_OPERATION;
    if (needed <= heapBytes) return [];
    const megabytes = Math.ceil(needed / 2 ** 20 / 1000) * 1000;
    return [
      `note: ${labelOf(scenario)}: a run of ${millions(operations, 1)} operations needs about ${inGigabytes(needed)}, ` +
        `and this process may use ${inGigabytes(heapBytes)}. Shorten 'run.for', lower 'clients.rate', or allow more with ` +
        `NODE_OPTIONS=--max-old-space-size=${megabytes}.`,
    ];
  });
}

function inGigabytes(bytes: number): string {
  return `${(bytes / 2 ** 30).toFixed(1)} GB`;
}
