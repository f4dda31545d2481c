import type { Instant, ParsedEvent } from '../../../../core/histories/parsed-event.ts';
import type { HistoryWarning } from '../../../../core/histories/warnings.ts';
import { Column } from '../../../../core/models/column.ts';
import { compareInstants } from './times.ts';

interface Stamp {
  readonly at: Instant;
  readonly line: number;
}

interface Place {
  readonly process: number;
  readonly line: number;
}

/** Finds out whether the timestamps of events contradict the order of their lines, which is the order that is checked. */
export class EventClock {
  /** The first event whose time is earlier than that of a line above it, if that can change the verdict. */
  contradiction: HistoryWarning | null = null;
  /** The two parts of each event's time. An event without a time has that of the previous one. */
  private readonly instants = [new Column(Float64Array), new Column(Float64Array)] as const;
  private latest: Instant = [Number.NEGATIVE_INFINITY, 0];
  /** The invocations that have the same time as the responses on earlier lines. */
  private readonly ties: (Place & { readonly responses: readonly Place[] })[] = [];
  /** The responses at the time of `latestEnd`. */
  private latestResponses: Place[] = [];
  /** The invocation of each process, and the latest start among the operations that were complete by then. */
  private readonly open = new Map<number, { readonly start: Stamp; readonly follows: Stamp | null }>();
  private latestStart: Stamp | null = null;
  private latestCompletedStart: Stamp | null = null;
  private latestEnd: Stamp | null = null;

  /**
   * @param mayLag whether the recorder, like Jepsen, stamps an event some time before it appends it. The times then
   * contradict the lines only if they put two whole operations in the opposite order.
   */
  see({ process, type }: ParsedEvent, stamp: Stamp | null, mayLag: boolean): void {
    this.latest = stamp?.at ?? this.latest;
    this.instants[0].push(this.latest[0]);
    this.instants[1].push(this.latest[1]);
    if (stamp === null) return;
    if (type === 'invoke') {
      this.open.set(process, { start: stamp, follows: this.latestCompletedStart });
      this.latestStart = later(stamp, this.latestStart);
      if (!mayLag && isTied(stamp, this.latestEnd))
        this.ties.push({ process, line: stamp.line, responses: this.latestResponses });
      if (!mayLag && isBefore(stamp, this.latestEnd))
        this.contradiction ??= contradiction('invocation', stamp, this.latestEnd!);
      return;
    }
    const call = this.open.get(process);
    if (type === 'info' || call === undefined) return;
    const above = mayLag ? call.follows : this.latestStart;
    if (isBefore(stamp, above)) this.contradiction ??= contradiction('response', stamp, above!);
    if (!isTied(stamp, this.latestEnd)) this.latestResponses = [];
    if (!mayLag) this.latestResponses.push({ process, line: stamp.line });
    this.latestEnd = later(stamp, this.latestEnd);
    this.latestCompletedStart = later(call.start, this.latestCompletedStart);
  }

  /** Returns the time of an event, by its position among all events. */
  timeOf(event: number): Instant {
    return [this.instants[0].at(event), this.instants[1].at(event)];
  }

  /** Finds an invocation that follows another process's response only because of its line. Both must be among `lines`. */
  tieAmong(lines: ReadonlySet<number>): number | undefined {
    const precedes = (response: Place, call: Place) =>
      lines.has(response.line) && response.line < call.line && response.process !== call.process;
    return this.ties.find((call) => lines.has(call.line) && call.responses.some((each) => precedes(each, call)))?.line;
  }
}

function isBefore(stamp: Stamp, other: Stamp | null): boolean {
  return other !== null && compareInstants(stamp.at, other.at) < 0;
}

function isTied(stamp: Stamp, other: Stamp | null): boolean {
  return other !== null && compareInstants(stamp.at, other.at) === 0;
}

function later(stamp: Stamp, other: Stamp | null): Stamp {
  return isBefore(stamp, other) ? other! : stamp;
}

function contradiction(event: string, { line }: Stamp, above: Stamp): HistoryWarning {
  const message = `This ${event} has an earlier time than line ${above.line}, but the order of the lines was used. If the times come from one clock, sort the events by time.`;
  return { message, line };
}
