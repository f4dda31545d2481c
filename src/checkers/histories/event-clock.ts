import type { Instant, ParsedEvent } from './parsed-event.js';
import { compareInstants } from './times.js';
import type { Warnings } from './warnings.js';

interface Stamp {
  readonly at: Instant;
  readonly line: number;
}

interface Place {
  readonly process: number;
  readonly line: number;
}

/** Warns if the timestamps of events contradict the order of their lines, which is the order that is checked. */
export class EventClock {
  /** The invocations that have the same time as the responses on earlier lines. */
  private readonly ties: (Place & { readonly responses: readonly Place[] })[] = [];
  /** The responses at the time of `latestEnd`. */
  private latestResponses: Place[] = [];
  private readonly warnings: Warnings;
  /** The invocation of each process, and the latest start among the operations that were complete by then. */
  private readonly open = new Map<number, { readonly start: Stamp; readonly follows: Stamp | null }>();
  private latestStart: Stamp | null = null;
  private latestCompletedStart: Stamp | null = null;
  private latestEnd: Stamp | null = null;

  constructor(warnings: Warnings) {
    this.warnings = warnings;
  }

  /**
   * @param mayLag whether the recorder, like Jepsen, stamps an event some time before it appends it. The times then
   * contradict the lines only if they put two whole operations in the opposite order.
   */
  see({ process, type }: ParsedEvent, stamp: Stamp, mayLag: boolean): void {
    if (type === 'invoke') {
      this.open.set(process, { start: stamp, follows: this.latestCompletedStart });
      this.latestStart = later(stamp, this.latestStart);
      if (!mayLag && isTied(stamp, this.latestEnd))
        this.ties.push({ process, line: stamp.line, responses: this.latestResponses });
      if (!mayLag && isBefore(stamp, this.latestEnd))
        this.warnings.addForFailure('early-invocation', stamp.line, contradiction('invocation', this.latestEnd!));
      return;
    }
    const call = this.open.get(process);
    if (type === 'info' || call === undefined) return;
    const above = mayLag ? call.follows : this.latestStart;
    if (isBefore(stamp, above)) this.warnings.add('early-response', stamp.line, contradiction('response', above!));
    if (!isTied(stamp, this.latestEnd)) this.latestResponses = [];
    if (!mayLag) this.latestResponses.push({ process, line: stamp.line });
    this.latestEnd = later(stamp, this.latestEnd);
    this.latestCompletedStart = later(call.start, this.latestCompletedStart);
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

function contradiction(event: string, above: Stamp): string {
  return `This ${event} has an earlier time than line ${above.line}, but the order of the lines was used. If the times come from one clock, sort the events by time.`;
}
