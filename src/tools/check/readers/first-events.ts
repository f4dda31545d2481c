import type { EventTaker, ParsedEvent } from '../../../core/histories/parsed-event.ts';
import { HistoryProblem } from '../../../core/histories/problem.ts';
import type { HistoryFile } from './normalise/normaliser.ts';
import type { Place } from './records/record-source.ts';

/** The number of events from which the model of a history is inferred. */
const FIRST_EVENTS = 5000;

type LineOf = (event: number) => number;

/** Returns the taker of all events of a file, given its first ones. */
export type ChooseTaker = (first: readonly ParsedEvent[], file: HistoryFile, lineOf: LineOf) => EventTaker;

/** Holds the first events back, until there are enough to choose their taker. */
export class FirstEvents {
  private readonly choose: (first: readonly ParsedEvent[], lineOf: LineOf) => EventTaker;
  private held: { readonly event: ParsedEvent; readonly place: Place }[] = [];
  private taker: EventTaker | null = null;

  constructor(choose: FirstEvents['choose']) {
    this.choose = choose;
  }

  take(event: ParsedEvent, place: Place): void {
    if (this.taker !== null) this.taker.take(event, place.line);
    else if (this.held.push({ event, place }) === FIRST_EVENTS) this.begin();
  }

  end(): void {
    (this.taker ?? this.begin()).end?.();
  }

  private begin(): EventTaker {
    const { held } = this;
    const events = held.map(({ event }) => event);
    const taker = this.choose(events, (event) => held[event]!.place.line);
    for (const { event, place } of held) {
      try {
        taker.take(event, place.line);
      } catch (error) {
        throw new HistoryProblem(place.line, (error as Error).message, place.text().split('\n', 1)[0] || null);
      }
    }
    this.held = [];
    this.taker = taker;
    return taker;
  }
}
