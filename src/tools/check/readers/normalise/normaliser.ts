import type { Fields } from '../../../../core/histories/fields.ts';
import type { EventTaker, ParsedEvent } from '../../../../core/histories/parsed-event.ts';
import { HistoryProblem } from '../../../../core/histories/problem.ts';
import { shown } from '../../../../core/histories/warnings.ts';
import type { Json } from '../../../../core/models/model.ts';
import { UsageError } from '../../../../core/options/usage-error.ts';
import type { Ambiguity } from '../../ambiguity.ts';
import { refuseInexact } from '../limits.ts';
import type { HistoryFormat, Place, RecordTaker } from '../records/record-source.ts';
import { CallOrder, type OutcomeReading, type Ties } from './call-order.ts';
import { EventParser } from './event-parser.ts';

/** What a file has shown, apart from its events. */
export type HistoryFile = Readonly<Omit<Normaliser, 'take' | 'end'>>;

interface Events {
  take(event: ParsedEvent, place: Place): void;
}

/** Turns the records of a file into events. A file has one record for each event, or one for each operation. */
export class Normaliser implements RecordTaker {
  /** Null until the first record is read. */
  format: HistoryFormat | null = null;
  /** The number of records that are not from a client. */
  ignored = 0;
  startsWithResponse = false;
  /** Orders the operations of a file that has one record per operation. */
  calls: CallOrder | null = null;
  private readonly parser = new EventParser();
  readonly warnings = this.parser.warnings;
  readonly fields = this.parser.fields;
  readonly clock = this.parser.clock;
  readonly bareFailures = this.parser.bareFailures;
  private readonly events: Events;
  private firstEventLine: number | null = null;
  private firstClient: number | null = null;
  private hasSeveralClients = false;

  constructor(events: Events) {
    this.events = events;
  }

  /** Whether the file has events in one of Jepsen's formats. */
  get isJepsen(): boolean {
    return (this.format === 'edn' || this.format === 'log') && this.calls === null;
  }

  /** The name of the file's only client, which is empty if no field gives it. It is null unless there is just one. */
  get onlyClient(): string | null {
    if (this.firstClient === null || this.hasSeveralClients) return null;
    if (this.fields.supplies('process')) return this.nameOf(this.firstClient) ?? String(this.firstClient);
    return this.calls?.splitLine == null ? '' : null;
  }

  /** Whether the order of the whole history depends on how `replay` treats ties. */
  get hasTies(): boolean {
    return this.firstEventLine === null && this.calls?.hasTies === true;
  }

  /** How the two readings of `replay` differ, or null if the outcomes have only one. */
  get ambiguousOutcomes(): Ambiguity | null {
    const { fields, uncertainOutcome } = this.parser;
    if (this.firstEventLine !== null) return null;
    if (fields.mayOutcomeBeUnrelated)
      return {
        first: `the field '${fields.inferredOutcome}' holds the outcomes`,
        second: 'that field is ignored',
        advice: "Rename it to 'outcome', or remove it.",
        isSecondWeaker: false,
      };
    if (fields.mayFailureBeUnknown)
      return {
        first: `an operation had no effect when '${fields.inferredOutcome}' is false`,
        second: 'its outcome is unknown',
        advice: "Add a field 'outcome' with ok, fail for no effect, or info for an unknown outcome.",
        isSecondWeaker: true,
      };
    if (uncertainOutcome === null) return null;
    const { isFailure, cause, line } = uncertainOutcome;
    const example = `${shown(cause)} (line ${line})`;
    if (!isFailure)
      return {
        first: `${example} is ignored`,
        second: 'the outcome of such an operation is unknown',
        advice: 'Remove that field, and write the outcome ok, fail for no effect, or info for an unknown outcome.',
        isSecondWeaker: true,
      };
    return {
      first: `an operation had no effect when its outcome is false with ${example}`,
      second: 'its outcome is unknown',
      advice: 'Instead of false, write fail for no effect, or info for an unknown outcome.',
      isSecondWeaker: true,
    };
  }

  /** Returns the name that the file gives a process, or null if the file identifies it by number. */
  readonly nameOf = (process: number): string | null => {
    return this.parser.processes.nameOf(this.calls?.ownerOf(process) ?? process);
  };

  take(record: Fields, place: Place): void {
    const { format } = this;
    const parsed = this.parser.parse(record, place.line, this.isJepsen, format === 'csv');
    // EDN keeps the digits of every long integer.
    const mayRound = format === 'ndjson' || format === 'csv';
    if (parsed === null) this.ignored += 1;
    else if ('start' in parsed) {
      if (mayRound) refuseInexact([parsed.asked, parsed.returned]);
      this.calls ??= new CallOrder(this.warnings);
      this.calls.add(parsed, place.line);
    } else {
      if (mayRound) refuseInexact(parsed.value as Json);
      if (this.firstEventLine === null) this.startsWithResponse = parsed.type !== 'invoke';
      this.firstEventLine ??= place.line;
      this.pass(parsed, place);
    }
  }

  end(): void {
    const { calls, warnings, firstEventLine } = this;
    if (this.format === 'log' && firstEventLine === null)
      throw new HistoryProblem(1, 'expected a log with lines like `0 :invoke :write 3`, found none');
    if (calls === null) return;
    if (firstEventLine !== null) {
      const doubt =
        "This record has no 'start', so it was placed before all those that have one. Give every record the same form.";
      warnings.addDoubt('mixed-forms', firstEventLine, doubt);
    }
    if (!this.fields.supplies('end')) {
      const doubt = "No operation has a field 'end', so every outcome is unknown. Add the time of each response.";
      warnings.addDoubt('no-end', null, doubt);
    }
    const outcomes = this.fields.inferOutcomes() ?? [];
    calls.addOutcomes(outcomes, this.fields.mayFailureBeUnknown);
    calls.replay('concurrent', 'first', (event, line) => this.pass(event, { line, text: () => '' }));
  }

  /**
   * Passes the events of a file of whole operations to another taker.
   * @throws UsageError if the taker rejects an event
   */
  replay(taker: EventTaker, ties: Ties, reading: OutcomeReading): void {
    try {
      this.calls!.replay(ties, reading, (event, line) => taker.take(event, line));
      taker.end?.();
    } catch (error) {
      throw new UsageError((error as Error).message);
    }
  }

  private pass(event: ParsedEvent, place: Place): void {
    const client = event.client ?? event.process;
    this.firstClient ??= client;
    this.hasSeveralClients ||= client !== this.firstClient;
    this.events.take(event, place);
  }
}
