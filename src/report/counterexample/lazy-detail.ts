import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Weight } from './counterexample.ts';
import { narrate, type Sentence, type Words } from './narrate.ts';
import type { TimelineRow, Tone } from './timeline.ts';

/** A common row that is formatted when it is first read. A report prints a few of the many rows that it searches. */
export class LazyDetail implements TimelineRow {
  readonly weight: Weight;
  readonly row: TraceRow;
  readonly timeUs: number;
  readonly node: string | null;
  private readonly words: Words;
  private formatted: Sentence | undefined;

  constructor(row: TraceRow, weight: Weight, words: Words) {
    this.weight = weight;
    this.row = row;
    this.timeUs = row.timeUs;
    this.node = row.node;
    this.words = words;
  }

  get glyph(): string {
    return this.sentence.glyph;
  }

  get tone(): Tone {
    return this.sentence.tone;
  }

  get text(): string {
    return this.sentence.text;
  }

  get note(): string | null {
    return this.sentence.note;
  }

  private get sentence(): Sentence {
    this.formatted ??= narrate(this.row, this.words);
    return this.formatted;
  }
}
