/** Returns the size of a strict majority of `members` nodes. */
export function majorityOf(members: number): number {
  return Math.floor(members / 2) + 1;
}

/**
 * Returns the largest x such that at least `quorum` of the values are x or greater, or `known` if that is larger.
 * Leaders call this function after every reply, so it does not allocate and it skips values that cannot change the
 * result.
 */
export function largestReachedBy(quorum: number, values: readonly number[], known = 0): number {
  let best = known;
  let tooLarge = Number.POSITIVE_INFINITY;
  for (const candidate of values) {
    if (candidate <= best || candidate >= tooLarge) continue;
    if (countReaching(candidate, values) >= quorum) best = candidate;
    else tooLarge = candidate;
  }
  return best;
}

/**
 * Like `largestReachedBy`, but considers only the integer values of `members`. The function tests `known + 1` first,
 * because the result is almost always `known` or `known + 1`.
 */
export function largestReachedAmong<Member extends number>(
  members: readonly Member[],
  quorum: number,
  reachedBy: (member: Member) => number,
  known = 0,
): number {
  if (countAmong(members, reachedBy, known + 1) < quorum) return known;
  let best = known + 1;
  let tooLarge = Number.POSITIVE_INFINITY;
  for (let index = 0; index < members.length; index += 1) {
    const candidate = reachedBy(members[index]!);
    if (candidate <= best || candidate >= tooLarge) continue;
    if (countAmong(members, reachedBy, candidate) >= quorum) best = candidate;
    else tooLarge = candidate;
  }
  return best;
}

function countAmong<Member extends number>(
  members: readonly Member[],
  reachedBy: (member: Member) => number,
  bound: number,
): number {
  let count = 0;
  for (let index = 0; index < members.length; index += 1) if (reachedBy(members[index]!) >= bound) count += 1;
  return count;
}

function countReaching(bound: number, values: readonly number[]): number {
  let count = 0;
  for (const value of values) if (value >= bound) count += 1;
  return count;
}
