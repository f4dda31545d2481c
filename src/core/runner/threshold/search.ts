// Chooses the values that `find` tries. The choice depends only on earlier outcomes, so a search is deterministic.
import type { SearchRange } from '../../scenario/fields/search-range.ts';
import type { Find } from '../../scenario/find.ts';

/** The search ends when a passing value and its neighbour differ by at most this factor. */
const PRECISION = 1.05;
/** Bisection alone could never see that the outcomes are not monotonic, so this many values first cover the range. */
const SCANNED_VALUES = 5;
/** The search gives up if none of this many values passes. */
const MOST_FAILURES = 15;
/** No value is within 5% of zero, so a range that starts there is searched in steps of ten, down to this fraction. */
const NEAR_ZERO = { step: 10, fraction: 1e-4 };
/** A round value is preferred if it is within this fraction of the way from the middle to the lower end. */
const ROUNDING = 0.15;

export interface Tried {
  readonly value: number;
  readonly passes: boolean;
  /** The expectation that kept the value from passing. */
  readonly cause: string | null;
}

/** Sorts values so that the one that the user would like best comes first. */
export function inOrder<Each extends Tried>({ goal }: Find, tried: Iterable<Each>): readonly Each[] {
  return [...tried].sort((a, b) => (goal === 'smallest' ? a.value - b.value : b.value - a.value));
}

/** Returns the value to try next, or null if the search is complete. */
export function nextValue(find: Find, outcomes: Iterable<Tried>): number | null {
  const { range } = find;
  const tried = inOrder(find, outcomes);
  const end = [range.low, range.high].find((each) => !tried.some(({ value }) => value === each));
  if (end !== undefined) return end;
  const gaps = tried.slice(1).flatMap((after, index) => {
    const before = tried[index]!;
    const low = Math.min(before.value, after.value);
    const high = Math.max(before.value, after.value);
    const middle = middleOf(low, high, range);
    return middle === null ? [] : [{ before, after, middle, width: high / middle }];
  });
  gaps.sort((a, b) => b.width - a.width);
  if (tried.length < SCANNED_VALUES) return gaps[0]?.middle ?? null;
  const best = tried.find(({ passes }) => passes);
  if (best !== undefined) return gaps.find(({ after }) => after === best)?.middle ?? null;
  if (tried.length >= MOST_FAILURES) return null;
  // Between a value that is too low for one expectation and one that is too high for another, some may pass.
  return (gaps.find(({ before, after }) => before.cause !== after.cause) ?? gaps[0])?.middle ?? null;
}

/** Returns a round value near the geometric mean, or null if the two values are close enough. */
function middleOf(low: number, high: number, range: SearchRange): number | null {
  if (high <= low * PRECISION || (range.isWhole && high - low <= 1)) return null;
  if (low === 0 && high <= range.high * NEAR_ZERO.fraction) return null;
  const exact = low === 0 ? high / NEAR_ZERO.step : Math.sqrt(low * high);
  const candidates = [1, 2, 3, 4].map((digits) => Number(exact.toPrecision(digits)));
  const round = candidates.find((each) => Math.abs(each - exact) <= ROUNDING * (exact - low))!;
  return range.isWhole ? Math.min(high - 1, Math.max(low + 1, Math.round(round))) : round;
}
