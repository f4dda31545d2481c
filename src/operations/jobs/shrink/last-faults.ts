import type { Document } from '../../../core/scenario/index.ts';
import type { Failing } from '../../../report/results/shrinking.ts';
import { withNemesisBetween } from './nemesis-windows.ts';
import { ending, faultsOf, fieldsOf } from './passes.ts';
import { durationOf } from './times.ts';

/** The numbers of faults before the violation that successive candidates keep. */
const KEPT_FAULTS = [5, 10];
/** Another seed may fail a little later, so the fault phase continues for this fraction of the time until the violation. */
const MARGIN = 0.05;

/**
 * Yields the original scenario without the faults that start long before the violation. Unlike a fixed schedule, it
 * still names roles such as the leader, and its triggers do not count events. It therefore suits other seeds too.
 */
export function* lastFaults({ document, result, violation }: Failing): Generator<Document> {
  const run = fieldsOf(document.run);
  const [length, settle] = [durationOf(run.for), durationOf(run.settle)];
  if (length === null || settle === null) return;
  const untilUs = Math.min(length, Math.ceil((violation.atUs * (1 + MARGIN)) / 100_000) * 100_000);
  const shorter = ending(document, untilUs, violation.atUs > length ? settle : 0);
  const starts = result.faults.map(({ startUs }) => startUs).filter((startUs) => startUs <= violation.atUs);
  starts.sort((a, b) => a - b);
  for (const kept of KEPT_FAULTS.filter((count) => count < starts.length))
    yield withFaultsBetween(shorter, starts.at(-kept)!, untilUs);
}

function withFaultsBetween(document: Document, fromUs: number, untilUs: number): Document {
  const faults = faultsOf(document).filter(({ at }) => (durationOf(at) ?? fromUs) >= fromUs);
  return withNemesisBetween({ ...document, faults }, fromUs, untilUs);
}
