import { Unexplorable } from '../unexplorable.ts';

/**
 * The two values that are tried first for every uniform random draw. These values lie near the two ends of the draw's
 * range.
 */
export const LOW = 0.001;
export const HIGH = 0.999;

/** Limits the number of draws, because rejection sampling never terminates if every draw returns the same value. */
const MAX_DRAWS = 1000;

/**
 * Treats random draws as choice points. A handler is run repeatedly until every combination of values has been tried.
 */
export class Draws {
  /** For each random draw, the index of the candidate value that it returns. */
  private choices: number[] = [];
  private values: number[] = [];
  /** The number of values that each draw can take. */
  private widths: number[] = [];
  private uniform: number[] = [];
  private count = 0;

  /**
   * Starts a handler execution in which the first random draws return the given values. Any later draw returns its
   * first candidate value.
   */
  begin(values: readonly number[]): void {
    this.choices = [];
    this.values = [...values];
    this.restart();
  }

  private restart(): void {
    this.widths = [];
    this.uniform = [];
    this.count = 0;
  }

  /** Returns a uniform random draw. The two values tried here do not cover every outcome (see `Outcomes`). */
  next(): number {
    this.uniform.push(this.count);
    return this.draw(2, (choice) => (choice === 0 ? LOW : HIGH));
  }

  /** A draw that selects one of `parts` equal intervals. Every interval is tried. */
  share(parts: number): number {
    return this.draw(parts, (choice) => (choice + 0.5) / parts);
  }

  private draw(width: number, valueAt: (choice: number) => number): number {
    const at = this.count;
    if (at >= MAX_DRAWS) {
      throw new Unexplorable(
        `a handler calls random() more than ${MAX_DRAWS} times`,
        'Limit the number of calls, or use splitbrain run instead',
      );
    }
    this.count += 1;
    this.widths[at] = width;
    this.choices[at] ??= 0;
    if (at >= this.values.length) this.values[at] = valueAt(this.choices[at]);
    return this.values[at]!;
  }

  /** The random values that were drawn during this execution of the handler. */
  get taken(): readonly number[] {
    return this.values.slice(0, this.count);
  }

  /** The positions of the uniform draws in `taken`. */
  get uniformPositions(): readonly number[] {
    return this.uniform;
  }

  /**
   * Starts a handler execution with the next combination of random values. Returns false if all combinations have been
   * tried.
   */
  advance(): boolean {
    const choices = this.choices.slice(0, this.count);
    while (choices.length > 0 && choices.at(-1)! + 1 >= this.widths[choices.length - 1]!) choices.pop();
    if (choices.length === 0) return false;
    choices[choices.length - 1]! += 1;
    this.choices = choices;
    this.values = [];
    this.restart();
    return true;
  }
}
