import { whoIs } from '../../../../core/base/text/process-names.ts';
import type { History, HistoryEvent } from '../../../../core/workloads/history.ts';

/**
 * An operation that a report shows, consisting of its invocation and its completion, if any. Events are identified by
 * their index in the history.
 */
export interface ShownOperation {
  /** The name of the process, such as `alice` or `process 3`. */
  readonly who: string;
  readonly call: number;
  readonly asked: HistoryEvent;
  readonly end: number | null;
  readonly ended: HistoryEvent | null;
}

/** The operations that a report shows, extracted so that the report does not need to retain the whole history. */
export class Excerpt {
  /**
   * The operations, keyed by event index. Each operation is stored under both its invocation event and its completion
   * event.
   */
  readonly operations = new Map<number, ShownOperation>();

  /** Restores an excerpt whose operations were sent from another process. */
  static from(operations: ReadonlyMap<number, ShownOperation>): Excerpt {
    const excerpt = new Excerpt([], []);
    for (const operation of operations.values()) excerpt.add(operation);
    return excerpt;
  }

  /** @param events the events to show. The whole operation is included for each event. */
  constructor(history: History, events: Iterable<number>) {
    const wanted = new Set(events);
    /** The most recent call of each process. */
    const calls = new Map<number, number>();
    if (wanted.size === 0) return;
    for (let index = 0; index < history.length; index++) {
      const event = history.at(index) as HistoryEvent;
      if (event.type === 'invoke') {
        calls.set(event.process, index);
        if (wanted.has(index))
          this.add({ who: whoIs(history, event.process), call: index, asked: event, end: null, ended: null });
        continue;
      }
      const call = calls.get(event.process);
      if (call === undefined || !(wanted.has(call) || wanted.has(index))) continue;
      const who = whoIs(history, event.process);
      this.add({ who, call, asked: history.at(call) as HistoryEvent, end: index, ended: event });
    }
  }

  /** Returns the operation that an event belongs to. */
  of(event: number): ShownOperation {
    return this.operations.get(event)!;
  }

  /** Returns an event of one of the included operations. */
  at(event: number): HistoryEvent {
    const { call, asked, ended } = this.of(event);
    return event === call ? asked : ended!;
  }

  private add(operation: ShownOperation): void {
    this.operations.set(operation.call, operation);
    if (operation.end !== null) this.operations.set(operation.end, operation);
  }
}
