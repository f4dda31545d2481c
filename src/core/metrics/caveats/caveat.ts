import type { Microseconds } from '../../sim/message.ts';

export const CAVEAT_KINDS = [
  'still-failing',
  'slow-service',
  'overlap',
  'few-clients',
  'several-outages',
  'background',
  'rare-requests',
] as const;
export type CaveatKind = (typeof CAVEAT_KINDS)[number];

/**
 * Something that a run measured and that one figure cannot express.
 *
 * |Kind|`lengthUs`|`partUs`|`count`|
 * |---|---|---|---|
 * |`still-failing`|The time from the fault to its last failed operation|The bound on `recovery-time`|The operations that failed after that bound|
 * |`slow-service`|The time for which the service was slow|The longest time without an answer||
 * |`overlap`|The part of a recovery before its fault began|The part after it||
 * |`few-clients`|The time from an incident's first outage to its last||The clients that waited|
 * |`several-outages`|The sum of an incident's outages||The outages|
 * |`background`|A stall that began while no fault was active|||
 * |`rare-requests`|The time after a fault until the service was seen to work, or a later gap between writes|The unobserved part of that time||
 */
export interface Caveat {
  readonly kind: CaveatKind;
  /** The fault of the sample that the caveat qualifies, or null if it qualifies no single sample. */
  readonly fault: number | null;
  /** For `overlap`, the fault that shares that sample. */
  readonly otherFault?: number | undefined;
  readonly fromUs: Microseconds;
  readonly lengthUs: Microseconds;
  readonly partUs?: Microseconds | undefined;
  readonly count?: number | undefined;
  /** For `still-failing`, the number of operations after the bound. */
  readonly outOf?: number | undefined;
  /** True if the run gives reason to read the sample as `lengthUs`, so that a bound must hold for that time too. */
  readonly isEvident: boolean;
}
