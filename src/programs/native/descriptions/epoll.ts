import * as C from '../abi/constants.ts';
import { writeInteger } from '../abi/struct.ts';
import { EpollEvent } from '../abi/structs.ts';
import type { Thread } from '../kernel/tasks.ts';
import { intIn } from '../memory.ts';
import { Description, reportedEvents } from './description.ts';

class Interest {
  readonly fd: number;
  readonly description: Description;
  /** The whole `epoll_event`, which includes the program's own data. */
  readonly record: Uint8Array;
  private readonly wanted: number;
  private isArmed = true;
  /** What an edge-triggered interest has already reported. */
  private seenEvents = 0;
  private seenInput = 0;
  private seenOutput = 0;

  constructor(fd: number, description: Description, record: Uint8Array) {
    this.fd = fd;
    this.description = description;
    this.record = record;
    this.wanted = intIn(record, EpollEvent.fields.events.offset);
  }

  due(thread: Thread): number {
    const { description, wanted } = this;
    if (!this.isArmed || description.references === 0) return 0;
    const events = reportedEvents(description.events(thread, wanted), wanted);
    if ((wanted & C.EPOLLET) === 0) return events;
    this.seenEvents &= events;
    if (events === 0) return 0;
    const renewed =
      (description.inputEdge === this.seenInput ? 0 : C.POLLIN) |
      (description.outputEdge === this.seenOutput ? 0 : C.POLLOUT);
    return (events & (renewed | ~this.seenEvents)) === 0 ? 0 : events;
  }

  report(events: number): Uint8Array {
    this.seenEvents = events;
    this.seenInput = this.description.inputEdge;
    this.seenOutput = this.description.outputEdge;
    this.isArmed = (this.wanted & C.EPOLLONESHOT) === 0;
    writeInteger(this.record, EpollEvent.fields.events, events);
    return this.record;
  }
}

export class Epoll extends Description {
  private readonly interests = new Map<number, Interest>();
  private takes = 0;

  get label(): string {
    return 'anon_inode:[eventpoll]';
  }

  get watched(): readonly Description[] {
    return [...this.interests.values()]
      .map(({ description }) => description)
      .filter(({ references }) => references > 0);
  }

  has(fd: number, description: Description): boolean {
    return this.interests.get(fd)?.description === description;
  }

  /** @param record null to remove the descriptor */
  set(fd: number, description: Description, record: Uint8Array | null): void {
    if (record === null) this.interests.delete(fd);
    else this.interests.set(fd, new Interest(fd, description, record));
  }

  override events(thread: Thread): number {
    for (const interest of this.interests.values()) if (interest.due(thread) !== 0) return C.POLLIN;
    return 0;
  }

  override get inputEdge(): number {
    return this.takes;
  }

  /** Returns the records of at most `limit` ready descriptors. */
  take(limit: number, thread: Thread): readonly Uint8Array[] {
    const { interests } = this;
    const records: Uint8Array[] = [];
    const reported: Interest[] = [];
    for (const interest of interests.values()) {
      if (interest.description.references === 0) interests.delete(interest.fd);
      const events = interest.due(thread);
      if (events === 0) continue;
      records.push(interest.report(events));
      if (reported.push(interest) === limit) break;
    }
    this.takes += records.length;
    if (records.length < limit) return records;
    // If the program's array is too short, the reported descriptors go to the back so that none is starved.
    for (const interest of reported) {
      interests.delete(interest.fd);
      interests.set(interest.fd, interest);
    }
    return records;
  }
}
