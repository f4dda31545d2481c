import { assert } from '../../../core/base/assert.ts';
import * as C from '../abi/constants.ts';
import { RobustListHead } from '../abi/structs.ts';
import { attempt } from '../errno.ts';
import { ints } from '../memory.ts';
import type { Scheduler, Wait } from './scheduler.ts';
import type { Thread } from './tasks.ts';

/** The bits with which a wait or a wake matches every other. */
export const ANY_WAITER = C.FUTEX_BITSET_MATCH_ANY | 0;
/** Linux stops at the same length, in case the list is circular. */
const LONGEST_ROBUST_LIST = 2048;
const CACHED_KEYS = 4096;

interface Waiter {
  readonly thread: Thread;
  readonly bits: number;
  key: string;
}

/** The threads that wait on each futex of a node. */
export class Futexes {
  private readonly scheduler: Scheduler;
  private readonly queues = new Map<string, Waiter[]>();

  constructor(scheduler: Scheduler) {
    this.scheduler = scheduler;
  }

  /** A futex in a shared mapping has the same key in every process. */
  keyOf({ process, real }: Thread, address: number, isPrivate: boolean): string {
    const range = isPrivate ? undefined : real.shared.at(address);
    if (range !== undefined) return `${range.memory.key} ${address - range.start + range.offset}`;
    const { futexKeys } = process;
    let key = futexKeys.get(address);
    if (key !== undefined) return key;
    if (futexKeys.size > CACHED_KEYS) futexKeys.clear();
    key = `${process.id} ${address}`;
    futexKeys.set(address, key);
    return key;
  }

  waiters(key: string): readonly Thread[] {
    return this.queues.get(key)?.map(({ thread }) => thread) ?? [];
  }

  wait(thread: Thread, key: string, bits: number, wait: Wait): number {
    const waiter = { thread, bits, key };
    this.enqueue(waiter);
    const { deadline, followsWallClock, timedOut, restarts } = wait;
    return this.scheduler.block(thread, {
      deadline,
      followsWallClock,
      timedOut,
      restarts,
      onEnd: () => this.dequeue(waiter),
    });
  }

  wake(key: string, limit: number, bits = ANY_WAITER): number {
    const queue = this.queues.get(key);
    if (queue === undefined) return 0;
    const woken: Thread[] = [];
    for (const waiter of queue) if (woken.length !== limit && waiter.bits & bits) woken.push(waiter.thread);
    for (const thread of woken) this.scheduler.wake(thread, 0);
    return woken.length;
  }

  requeue(from: string, to: string, limit: number): number {
    const moved = this.queues.get(from)?.slice(0, limit) ?? [];
    for (const waiter of moved) {
      this.dequeue(waiter);
      waiter.key = to;
      this.enqueue(waiter);
    }
    return moved.length;
  }

  /** Marks the robust mutexes that an ending thread holds, and wakes a waiter of each; see set_robust_list(2). */
  abandon(thread: Thread): void {
    const { memory, robustList: head } = thread;
    thread.robustList = 0;
    if (head === 0) return;
    attempt(() => {
      const next = (entry: number) => 2 * Math.floor(memory.long(entry) / 2);
      for (
        let entry = next(head), count = 0;
        entry !== head && count < LONGEST_ROBUST_LIST;
        entry = next(entry), count += 1
      ) {
        const address = entry + memory.long(head + RobustListHead.fields.futex_offset.offset);
        const value = memory.int(address);
        if ((value & C.FUTEX_TID_MASK) !== thread.id) continue;
        memory.put(address, ints((value & C.FUTEX_WAITERS) | C.FUTEX_OWNER_DIED));
        this.wake(this.keyOf(thread, address, false), 1);
      }
    });
  }

  private enqueue(waiter: Waiter): void {
    this.queues.getOrInsert(waiter.key, []).push(waiter);
  }

  private dequeue(waiter: Waiter): void {
    const queue = this.queues.get(waiter.key)!;
    assert(queue.includes(waiter), 'a waiter is in the queue of its futex');
    if (queue.length === 1) this.queues.delete(waiter.key);
    else queue.splice(queue.indexOf(waiter), 1);
  }
}
