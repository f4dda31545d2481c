import type { Json } from '../../../models/model.ts';
import type { Kind } from '../kinds.ts';
import { ILLEGAL, type States } from '../states.ts';
import { PairNumbers } from './pair-numbers.ts';
import { EMPTY, Sequences } from './sequences.ts';

/**
 * Represents queue states compactly, for histories that contain many operations. A state consists of the sequence of
 * all enqueued values and the number of values that were dequeued.
 */
export class LongQueue implements States {
  steps = 0;
  readonly initial: number;
  private readonly puts: string;
  private readonly kinds: readonly Kind[];
  private readonly sequences = new Sequences();
  private readonly states = new PairNumbers();

  constructor(initial: readonly Json[], kinds: readonly Kind[], puts: string) {
    this.puts = puts;
    this.kinds = kinds;
    this.initial = this.stateOf(this.sequences.of(initial), 0);
  }

  get bytes(): number {
    return this.sequences.bytes + this.states.bytes;
  }

  step(state: number, kind: number): number {
    this.steps += 2;
    const { operation, expectation, returned } = this.kinds[kind]!;
    if (expectation === 'refused') return ILLEGAL;
    const all = this.states.first.at(state);
    const taken = this.states.second.at(state);
    if (operation.f === this.puts)
      return this.stateOf(this.sequences.with(all, this.sequences.memberOf(operation.value as Json)), taken);
    const isEmpty = this.sequences.lengthOf(all) === taken;
    if (expectation === 'done') return isEmpty ? state : this.stateOf(all, taken + 1);
    if (isEmpty || returned === null) return isEmpty && returned === null ? state : ILLEGAL;
    const first = this.sequences.last(this.sequences.beginning(all, taken + 1));
    return first === this.sequences.memberOf(returned) ? this.stateOf(all, taken + 1) : ILLEGAL;
  }

  /** Always true, because a queue is not grow-only. */
  mayBecome(): boolean {
    return true;
  }

  canLeadTo(kind: number, state: number): boolean {
    const { operation } = this.kinds[kind]!;
    // A dequeue can lead to any state.
    if (operation.f !== this.puts) return true;
    const all = this.states.first.at(state);
    const isEmpty = this.sequences.lengthOf(all) === this.states.second.at(state);
    return !isEmpty && this.sequences.last(all) === this.sequences.memberOf(operation.value as Json);
  }

  valueOf(state: number): Json {
    return this.sequences.valuesOf(this.states.first.at(state), this.states.second.at(state));
  }

  /** All empty queues are the same state, regardless of their history. */
  private stateOf(all: number, taken: number): number {
    return this.sequences.lengthOf(all) === taken ? this.states.numberOf(EMPTY, 0) : this.states.numberOf(all, taken);
  }
}
