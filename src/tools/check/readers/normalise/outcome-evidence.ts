import { outcomeNamed, resemblesOutcome } from '../../../../core/histories/outcomes.ts';
import type { Outcome } from '../../../../core/histories/parsed-event.ts';
import type { Json } from '../../../../core/models/model.ts';

const NAME_OF_OUTCOME =
  /(^|[^a-z])(is|was|has)?(rc|code|status|result|ok|succe(ss(ful)?|eded)|committed|applied|ack(ed|nowledged)?|failed|aborted|rolled.?back|timed.?out)$/i;
const NAME_OF_RESPONSE = /^(is|was|has)?[-_ ]?(ack(ed|nowledged)?|done)$/i;
const FLAG = /^(true|false|y|yes|n|no)$/i;
const LOG_LEVEL = /^(trace|debug|info|notice|warn(ing)?|error|fatal|critical)$/i;
/** Other fields use these words too often for them to identify a field of outcomes. */
const COMMON_WORD = /^(true|false|pending)$/i;

/** What the values of an unused field say about whether it holds outcomes. */
export class OutcomeEvidence {
  readonly hasOutcomeName: boolean;
  /** Whether true and false count as outcomes. They say nothing in a field such as `cached`. */
  private readonly countsFlags: boolean;
  /** Whether the name says that true is a success, as `committed` does. */
  readonly namesSuccess: boolean;
  /** Whether the name says only that a response arrived, as `acked` does. */
  readonly namesResponse: boolean;
  private values = 0;
  private successes = 0;
  private others = 0;
  private levels = 0;
  private latest: ReturnType<typeof resemblesOutcome> = null;
  private isLatestWord = false;
  /** Whether the field suggests that an operation which counts as a success did not succeed. */
  private hasContradiction = false;
  /** The outcome in each record, or null once a value has not named one. */
  private named: Outcome[] | null = [];

  constructor(name: string, hasMeaning: boolean) {
    this.hasOutcomeName = NAME_OF_OUTCOME.test(name);
    this.countsFlags = hasMeaning || this.hasOutcomeName;
    this.namesResponse = NAME_OF_RESPONSE.test(name);
    this.namesSuccess = this.namesResponse || outcomeNamed(name.replace(/^(is|was|has)/i, '')) === 'ok';
  }

  see(value: Json, record: number): void {
    const text = typeof value === 'object' ? '' : String(value);
    const resemblance = this.countsFlags || !FLAG.test(text) ? resemblesOutcome(value) : null;
    this.values++;
    if (resemblance === 'success') this.successes++;
    if (resemblance === 'other') this.others++;
    if (LOG_LEVEL.test(text)) this.levels++;
    this.latest = resemblance;
    this.isLatestWord = Number.isNaN(Number(text));
    if (this.named === null) return;
    const outcome = COMMON_WORD.test(text) && !this.namesSuccess ? undefined : outcomeNamed(text);
    if (outcome === undefined) this.named = null;
    else this.named[record] = outcome;
  }

  /**
   * Records that the operation of the latest value counts as a success.
   * @param hasOutcomes whether another field gives the outcomes, so that only a word for a failure can contradict it
   */
  seeSuccess(hasOutcomes: boolean): void {
    this.hasContradiction ||= hasOutcomes ? this.latest === 'other' && this.isLatestWord : this.latest !== 'success';
  }

  get onlyAcknowledges(): boolean {
    return this.successes === this.values;
  }

  /** The outcome in each record, if every value names one, and they are more than successes or log levels. */
  get outcomes(): readonly (Outcome | undefined)[] | null {
    return this.onlyAcknowledges || this.levels === this.values ? null : this.named;
  }

  /** A latency may happen to be 500, but not in most records. */
  contradictsOutcomes(records: number): boolean {
    return this.hasContradiction && this.levels < records && this.successes + this.others > this.values / 2;
  }
}
