import { isArray } from '../../../models/json.ts';
import type { Json } from '../../../models/model.ts';
import type { Kind } from '../kinds.ts';
import { ILLEGAL, type States } from '../states.ts';
import { Sequences } from './sequences.ts';

const UNKNOWN = -2;

/**
 * Represents the states of a long log compactly. States share their common prefixes, so each state stores only its last
 * log entry.
 */
export class LongLog implements States {
  steps = 0;
  readonly initial: number;
  private readonly kinds: readonly Kind[];
  private readonly logs = new Sequences();
  /**
   * For each operation kind, the ID of the entry that it appends (for an append) or of the log that it returned (for a
   * read).
   */
  private readonly meant: Int32Array;

  constructor(initial: readonly Json[], kinds: readonly Kind[]) {
    this.kinds = kinds;
    this.initial = this.logs.of(initial);
    this.meant = new Int32Array(kinds.length).fill(UNKNOWN);
  }

  get bytes(): number {
    return this.logs.bytes;
  }

  step(state: number, kind: number): number {
    this.steps++;
    const { expectation, preserves } = this.kinds[kind]!;
    // An append never fails.
    if (expectation === 'refused') return ILLEGAL;
    if (!preserves) return this.logs.with(state, this.meaningOf(kind));
    return expectation === 'done' || this.meaningOf(kind) === state ? state : ILLEGAL;
  }

  mayBecome(state: number, kind: number): boolean {
    this.steps++;
    const returned = this.meaningOf(kind);
    return returned !== ILLEGAL && this.logs.beginning(returned, this.logs.lengthOf(state)) === state;
  }

  canLeadTo(kind: number, state: number): boolean {
    return this.logs.lengthOf(state) > 0 && this.logs.last(state) === this.meaningOf(kind);
  }

  valueOf(state: number): Json {
    return this.logs.valuesOf(state);
  }

  private meaningOf(kind: number): number {
    const known = this.meant[kind]!;
    if (known !== UNKNOWN) return known;
    const { operation, returned, preserves } = this.kinds[kind]!;
    const list = preserves && isArray(returned) ? returned : null;
    this.steps += list?.length ?? 1;
    const meaning = !preserves
      ? this.logs.memberOf((operation.value ?? null) as Json)
      : list === null
        ? ILLEGAL
        : this.logs.of(list);
    this.meant[kind] = meaning;
    return meaning;
  }
}
