import type { Thread } from '../kernel/tasks.js';
import { Description, ERR, HUP, IN, OUT } from './description.js';

const [ONE_SHOT, EDGE] = [1 << 30, 1 << 31];

class Interest {
  readonly description: Description;
  /** The whole `epoll_event`, which includes the program's own data. */
  readonly record: Uint8Array;
  private readonly wanted: number;
  private isArmed = true;
  /** What an edge-triggered interest has already reported. */
  private seenEvents = 0;
  private seenInput = 0;
  private seenOutput = 0;

  constructor(description: Description, record: Uint8Array) {
    this.description = description;
    this.record = record;
    this.wanted = record[0]! | (record[1]! << 8) | (record[2]! << 16) | (record[3]! << 24);
  }

  due(thread: Thread): number {
    const { description, wanted } = this;
    if (!this.isArmed || description.references === 0) return 0;
    const events = description.events(thread) & (wanted | ERR | HUP);
    if ((wanted & EDGE) === 0) return events;
    this.seenEvents &= events;
    if (events === 0) return 0;
    const renewed =
      (description.inputEdge === this.seenInput ? 0 : IN) | (description.outputEdge === this.seenOutput ? 0 : OUT);
    return (events & (renewed | ~this.seenEvents)) === 0 ? 0 : events;
  }

  report(events: number): Uint8Array {
    this.seenEvents = events;
    this.seenInput = this.description.inputEdge;
    this.seenOutput = this.description.outputEdge;
    this.isArmed = (this.wanted & ONE_SHOT) === 0;
    // Asking a small array for its buffer would move it out of the heap.
    for (let at = 0; at < 4; at += 1) this.record[at] = events >> (8 * at);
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
    else this.interests.set(fd, new Interest(description, record));
  }

  override events(thread: Thread): number {
    for (const interest of this.interests.values()) if (interest.due(thread) !== 0) return IN;
    return 0;
  }

  override get inputEdge(): number {
    return this.takes;
  }

  /** Returns the records of at most `limit` ready descriptors. */
  take(limit: number, thread: Thread): readonly Uint8Array[] {
    const { interests } = this;
    const records: Uint8Array[] = [];
    const reported: number[] = [];
    for (const [fd, interest] of interests) {
      if (interest.description.references === 0) interests.delete(fd);
      const events = interest.due(thread);
      if (events === 0) continue;
      records.push(interest.report(events));
      if (reported.push(fd) === limit) break;
    }
    // If the program's array is too short, the reported descriptors go to the back so that none is starved.
    for (const fd of records.length === limit ? reported : []) {
      const interest = interests.get(fd)!;
      interests.delete(fd);
      interests.set(fd, interest);
    }
    this.takes += records.length;
    return records;
  }
}
