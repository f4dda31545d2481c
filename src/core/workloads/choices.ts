import type { Microseconds } from '../sim/message.ts';
import { exponential, naturalLog } from '../sim/random/exact-math.ts';
import type { ClientsPlan, Phase, PhasesPlan } from './workload.ts';

const PHASE_ORDER: readonly Phase[] = ['mixed', 'oneKey', 'readOnly', 'idle'];

type ChoicesPlan = Pick<ClientsPlan, 'mix' | 'keys' | 'skew' | 'phases'> & Partial<Pick<ClientsPlan, 'workload'>>;

/**
 * The weighted operations and the keys from which clients choose. All clients share the same key strings, so map
 * lookups can reuse the cached string hashes.
 */
export class Choices {
  private readonly keys: number;
  /** The cumulative probability of each key; null if keys are uniform. */
  private readonly shares: Float64Array | null;
  /** The key names, which are created on demand because there may be a million keys. */
  private readonly names: string[] = [];
  private readonly operations: readonly string[];
  private readonly weights: readonly number[];
  private readonly sum: number;
  private readonly cycle: { readonly phases: PhasesPlan; readonly choices: Record<Phase, Choices | null> } | undefined;

  constructor(plan: ChoicesPlan) {
    const { mix, keys, skew = 0, phases } = plan;
    this.cycle = phases && {
      phases,
      choices: { mixed: this, oneKey: new Choices({ mix, keys: 1 }), readOnly: readsOf(plan), idle: null },
    };
    this.keys = keys;
    this.shares = skew === 0 ? null : zipf(keys, skew);
    this.operations = Object.keys(mix);
    this.weights = Object.values(mix);
    this.sum = this.weights.reduce((sum, weight) => sum + weight, 0);
  }

  /** The choices of the workload phase at a time, or null if clients are idle. */
  at(timeUs: Microseconds): Choices | null {
    const { cycle } = this;
    return cycle === undefined ? this : cycle.choices[phaseAt(timeUs, cycle.phases)];
  }

  /** Picks an operation according to the weights, given a uniform random number in [0, 1). */
  operation(u: number): string {
    const { operations, weights } = this;
    let rest = u * this.sum;
    for (let index = 0; index < weights.length; index += 1) {
      rest -= weights[index]!;
      if (rest < 0) return operations[index]!;
    }
    return operations[operations.length - 1]!;
  }

  /** Picks a key, given a uniform random number in [0, 1). */
  key(u: number): string {
    const index = this.shares === null ? Math.floor(u * this.keys) : firstAbove(this.shares, u);
    this.names[index] ??= `x${index + 1}`;
    return this.names[index];
  }
}

function readsOf({ mix, keys, skew = 0, workload }: ChoicesPlan): Choices | null {
  const reads = Object.entries(mix).filter(([f, weight]) => weight > 0 && workload?.model.operations[f]?.readOnly);
  return reads.length === 0 ? null : new Choices({ mix: Object.fromEntries(reads), keys, skew });
}

function phaseAt(timeUs: Microseconds, { lengthsUs, untilUs }: PhasesPlan): Phase {
  if (timeUs >= untilUs) return 'mixed';
  let offsetUs = timeUs % PHASE_ORDER.reduce((sum, phase) => sum + lengthsUs[phase], 0);
  for (const phase of PHASE_ORDER) {
    offsetUs -= lengthsUs[phase];
    if (offsetUs < 0) return phase;
  }
  return 'mixed';
}

/** Zipf's law: the k-th key has weight 1/k^skew. */
function zipf(keys: number, skew: number): Float64Array {
  const shares = new Float64Array(keys);
  let sum = 0;
  for (let index = 0; index < keys; index += 1) {
    sum += exponential(-skew * naturalLog(index + 1));
    shares[index] = sum;
  }
  return shares.map((share) => share / sum);
}

function firstAbove(shares: Float64Array, u: number): number {
  let [low, high] = [0, shares.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (shares[middle]! > u) high = middle;
    else low = middle + 1;
  }
  return low;
}
