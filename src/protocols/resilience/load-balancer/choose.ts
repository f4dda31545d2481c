import { hashOf } from '../../../core/sim/hash.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { drawIndex, type RandomStream } from '../../../core/sim/random/random.ts';
import type { LoadBalancerOptions } from './options.ts';

/** The backend state that is passed to a balancing policy. */
export interface Candidate {
  readonly node: NodeId;
  readonly weight: number;
  /** The fraction of its normal traffic that the backend receives. The fraction is below 1 during slow start. */
  share: number;
  /** The backend's outstanding requests. */
  readonly open: ReadonlyMap<number, unknown>;
  /** The backend's current weight in smooth weighted round robin. */
  credit: number;
}

/**
 * Updates each backend's slow-start fraction, and rescales its round-robin credit so that the credit still corresponds
 * to the same number of requests.
 */
export function setShares<C extends Candidate>(candidates: readonly C[], shareOf: (candidate: C) => number): void {
  const total = () => candidates.reduce((sum, { share, weight }) => sum + share * weight, 0);
  const before = total();
  for (const candidate of candidates) candidate.share = shareOf(candidate);
  const change = total() / before;
  for (const candidate of candidates) candidate.credit *= change;
}

/** Chooses the backend for the next request. `candidates` must not be empty. */
export function choose<C extends Candidate>(
  candidates: readonly C[],
  { policy, choices }: Pick<LoadBalancerOptions, 'policy' | 'choices'>,
  key: string,
  random: RandomStream,
): C {
  switch (policy) {
    case 'round-robin':
    case 'weighted':
      return roundRobin(candidates);
    case 'random':
      return atRandom(candidates, random);
    case 'least-loaded':
      return leastLoaded(candidates, drawIndex(random, candidates.length));
    case 'two-choices':
      return leastLoaded(drawn(candidates, choices, random));
    case 'hash':
      return ofKey(candidates, key);
  }
}

/** Begins the round robin at a random backend. Otherwise, clients with a fixed rate would reach each one at the same times in every seed. */
export function skipTurns(candidates: readonly Candidate[], random: RandomStream): void {
  for (let turns = drawIndex(random, candidates.length); turns > 0; turns -= 1) roundRobin(candidates);
}

/**
 * Implements smooth weighted round robin, as in nginx. Choosing the backend with the highest current weight spreads
 * each backend's requests evenly over time.
 */
function roundRobin<C extends Candidate>(candidates: readonly C[]): C {
  let total = 0;
  for (const candidate of candidates) {
    const weight = candidate.share * candidate.weight;
    candidate.credit += weight;
    total += weight;
  }
  const next = best(candidates, ({ credit }) => credit);
  next.credit -= total;
  return next;
}

/**
 * Chooses a backend at random. A backend in slow start is skipped with a probability that decreases as the backend
 * warms up.
 */
function atRandom<C extends Candidate>(candidates: readonly C[], random: RandomStream): C {
  for (;;) {
    const candidate = candidates[drawIndex(random, candidates.length)]!;
    if (candidate.share === 1 || random() < candidate.share) return candidate;
  }
}

/** Returns the least loaded candidate. If several are tied, the first one at or after index `from` is chosen. */
function leastLoaded<C extends Candidate>(candidates: readonly C[], from = 0): C {
  return best(candidates, ({ open, share }) => -(open.size + 1) / share, from);
}

/** Samples candidates without replacement and returns them in the order drawn. */
function drawn<C extends Candidate>(candidates: readonly C[], count: number, random: RandomStream): readonly C[] {
  const chosen: C[] = [];
  while (chosen.length < Math.min(count, candidates.length)) {
    const candidate = candidates[drawIndex(random, candidates.length)]!;
    if (!chosen.includes(candidate)) chosen.push(candidate);
  }
  return chosen;
}

/** Rendezvous hashing (Thaler & Ravishankar 1998): removing a server remaps only its own keys. */
function ofKey<C extends Candidate>(candidates: readonly C[], key: string): C {
  return best(candidates, ({ node }) => hashOf(`${key} ${node}`));
}

/** Returns the first candidate with the highest score, scanning circularly from index `from`. */
function best<C>(candidates: readonly C[], worthOf: (candidate: C) => number, from = 0): C {
  let first = candidates[from]!;
  let highest = worthOf(first);
  for (let count = 1; count < candidates.length; count += 1) {
    const candidate = candidates[(from + count) % candidates.length]!;
    const worth = worthOf(candidate);
    if (worth <= highest) continue;
    highest = worth;
    first = candidate;
  }
  return first;
}
