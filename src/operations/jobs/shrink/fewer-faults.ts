import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Failing } from '../../../report/results/shrinking.ts';
import { cutAtViolation, excerpts, faultsOf, withoutTriggers } from './passes.ts';

/** Runs a candidate with the current seed and up to `otherSeeds` others. If it fails, it becomes the current result. */
export type Attempt = (candidate: Document, otherSeeds: number) => Interruptible<Failing | null>;

/** The expensive steps are skipped if no more than this many faults are left. */
const FEW_FAULTS = 3;
/** The numbers of consecutive faults that are tried on their own. */
const EXCERPT_SIZES = [6, 10];
/** The number of other seeds per candidate in successive rounds. */
const ROUNDS = [8, 40];
/** Excerpts are short runs, so more seeds are affordable. */
const EXCERPT_SEEDS_PER_SEED = 4;

/**
 * Removes as many faults as possible. This pass runs before the other reductions, because they make the failure harder
 * to reproduce.
 *
 * Removing a fault changes the timing of everything after it, so a candidate that still contains the cause may pass with
 * the current seed. Each round therefore tries more seeds per candidate than the one before.
 */
export function* removeFaults(start: Failing, attempt: Attempt): Interruptible<void> {
  let failing = (yield* attempt(withoutTriggers(start), 0)) ?? start;
  failing = yield* removeChunks(failing, attempt, 0);
  for (const otherSeeds of ROUNDS) {
    for (let before = Number.POSITIVE_INFINITY; faultsOf(failing.document).length < before;) {
      before = faultsOf(failing.document).length;
      if (before <= FEW_FAULTS) return;
      failing = yield* removeChunks(failing, attempt, 0);
      const excerpt = yield* findExcerpt(failing, attempt, otherSeeds * EXCERPT_SEEDS_PER_SEED);
      failing = excerpt ?? (yield* removeChunks(failing, attempt, otherSeeds));
    }
  }
}

function* findExcerpt(failing: Failing, attempt: Attempt, otherSeeds: number): Interruptible<Failing | null> {
  for (const candidate of EXCERPT_SIZES.flatMap((size) => [...excerpts(failing, size)])) {
    const smaller = yield* attempt(candidate, otherSeeds);
    if (smaller !== null) return smaller;
  }
  return null;
}

/**
 * Removes halves of the schedule, then quarters, and so on down to single faults (Zeller & Hildebrandt 2002). Later
 * chunks are tried first, because their removal leaves more of the run unchanged.
 */
export function* removeChunks(start: Failing, attempt: Attempt, otherSeeds: number): Interruptible<Failing> {
  let failing = start;
  const count = () => faultsOf(failing.document).length;
  for (let size = Math.ceil(count() / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(Math.min(size, count()) / 2)) {
    for (let end = count(); end > 0; end = Math.min(end - size, count())) {
      const from = Math.max(0, end - size);
      const rest = { ...failing.document, faults: faultsOf(failing.document).toSpliced(from, end - from) };
      const smaller = yield* attempt(rest, otherSeeds);
      if (smaller === null) continue;
      const cut = cutAtViolation(smaller);
      failing = (cut && (yield* attempt(cut, 0))) ?? smaller;
    }
  }
  return failing;
}
