import { asDuration } from '../../../core/base/text/written-durations.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Failing } from '../../../report/results/shrinking.ts';
import { ending, type Fields, faultsOf, fieldsOf } from './passes.ts';
import { durationOf } from './times.ts';

/** A period is worth shortening if it is at least this fraction of the fault phase, and at least this long. */
const UNEVENTFUL = { fraction: 0.2, leastUs: 200_000 } as const;

/**
 * Shortens the periods in which no fault starts, by moving all later faults earlier by the same amount. A moved fault
 * affects different messages, so each attempt is a new chance to reproduce the failure, as another seed would be.
 *
 * @param attempts the number of shorter lengths that are tried for each period
 */
export function* earlierFaults({ document, result }: Failing, attempts: number): Generator<Document> {
  const run = fieldsOf(document.run);
  const [length, settle] = [durationOf(run.for), durationOf(run.settle)];
  if (length === null || settle === null) return;
  const starts = result.faults.map(({ startUs }) => startUs).toSorted((a, b) => a - b);
  for (const [index, startUs] of starts.entries()) {
    const gap = startUs - (starts[index - 1] ?? 0);
    if (gap < Math.max(UNEVENTFUL.leastUs, length * UNEVENTFUL.fraction)) continue;
    for (let attempt = 1; attempt <= attempts; attempt += 1) {
      const kept = (0.75 * attempt) / attempts;
      const shift = Math.floor((gap * (1 - kept)) / 1000) * 1000;
      const faults = faultsOf(document).map((fault, at) => {
        const episode = result.faults.find(({ entry }) => entry === `faults[${at}]`);
        return episode === undefined || episode.startUs < startUs ? fault : moved(fault, episode.startUs, shift);
      });
      yield ending({ ...document, faults }, Math.ceil((length - shift) / 100_000) * 100_000, settle);
    }
  }
}

/** A trigger moves by counting fewer events, on the assumption that they occur at a steady rate. */
function moved(fault: Fields, startUs: number, shift: number): Fields {
  if (durationOf(fault.at) !== null) return { ...fault, at: asDuration(startUs - shift) };
  const when = fieldsOf(fault.when);
  if (typeof when.nth !== 'number') return fault;
  return { ...fault, when: { ...when, nth: Math.max(1, Math.round(when.nth * (1 - shift / startUs))) } };
}
