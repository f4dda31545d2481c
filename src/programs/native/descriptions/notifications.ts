/** Descriptions that report events instead of carrying data: eventfd, timerfd, signalfd and pidfd. */

import * as C from '../abi/constants.ts';
import { SignalfdSiginfo } from '../abi/structs.ts';
import { E } from '../errno.ts';
import { NEVER, type Scheduler, type Timer } from '../kernel/scheduler.ts';
import { pendingSet, takePending } from '../kernel/signals.ts';
import type { Process, Thread } from '../kernel/tasks.ts';
import { USER_ID } from '../limits.ts';
import { joined, LONG_BYTES, longs, viewOf } from '../memory.ts';
import { Description } from './description.ts';

const LARGEST_COUNT = 0xffff_ffff_ffff_fffen;

export class EventCounter extends Description {
  private value: bigint;
  private readonly isSemaphore: boolean;
  private writes = 0;

  constructor(value: number, isSemaphore: boolean) {
    super();
    this.value = BigInt(value);
    this.isSemaphore = isSemaphore;
  }

  get label(): string {
    return 'anon_inode:[eventfd]';
  }

  override events(): number {
    return (this.value > 0n ? C.POLLIN : 0) | (this.value < LARGEST_COUNT ? C.POLLOUT : 0);
  }

  override get inputEdge(): number {
    return this.writes;
  }

  override read(limit: number): Uint8Array | number {
    if (limit < LONG_BYTES) return E.EINVAL;
    if (this.value === 0n) return E.EAGAIN;
    const taken = this.isSemaphore ? 1n : this.value;
    this.value -= taken;
    return new Uint8Array(BigUint64Array.of(taken).buffer);
  }

  override write(bytes: Uint8Array): number {
    const amount = bytes.length < LONG_BYTES ? null : viewOf(bytes).getBigUint64(0, true);
    if (amount === null || amount > LARGEST_COUNT) return E.EINVAL;
    if (this.value + amount > LARGEST_COUNT) return E.EAGAIN;
    this.value += amount;
    this.writes += 1;
    return LONG_BYTES;
  }
}

export class TimerDescription extends Description implements Timer {
  deadline = NEVER;
  interval = 0;
  expirations = 0;
  followsWallClock = false;
  readonly isWallClock: boolean;
  private readonly scheduler: Scheduler;
  private firings = 0;
  private hasUnreadJump = false;

  constructor(scheduler: Scheduler, isWallClock: boolean) {
    super();
    this.scheduler = scheduler;
    this.isWallClock = isWallClock;
  }

  get label(): string {
    return 'anon_inode:[timerfd]';
  }

  fire(count: number): void {
    this.expirations += count;
    this.firings += 1;
    this.scheduler.hasChanged = true;
  }

  /** Sets or clears TFD_TIMER_CANCEL_ON_SET. Returns true if the flag stays set and a jump had not been reported. */
  watchJumps(isOn: boolean): boolean {
    const { hasUnreadJump, scheduler } = this;
    this.hasUnreadJump = false;
    if (isOn) scheduler.jumpWatchers.add(this);
    else scheduler.jumpWatchers.delete(this);
    return isOn && hasUnreadJump;
  }

  onClockJump(): void {
    this.hasUnreadJump = true;
    this.fire(1);
  }

  override events(): number {
    return this.expirations > 0 ? C.POLLIN : 0;
  }

  override get inputEdge(): number {
    return this.firings;
  }

  override read(limit: number): Uint8Array | number {
    const { expirations, hasUnreadJump } = this;
    if (limit < LONG_BYTES) return E.EINVAL;
    this.expirations = 0;
    this.hasUnreadJump = false;
    if (hasUnreadJump) return E.ECANCELED;
    return expirations === 0 ? E.EAGAIN : longs(expirations);
  }

  override close(): void {
    this.scheduler.setTimer(this, NEVER, 0);
    this.watchJumps(false);
  }
}

/** Reads the signals of whichever thread uses it. */
export class SignalReader extends Description {
  set = 0n;
  private reads = 0;

  get label(): string {
    return 'anon_inode:[signalfd]';
  }

  override events(thread: Thread): number {
    return thread.pending.length + thread.process.pending.length > 0 && (pendingSet(thread) & this.set) !== 0n
      ? C.POLLIN
      : 0;
  }

  override get inputEdge(): number {
    return this.reads;
  }

  override read(limit: number, thread: Thread): Uint8Array | number {
    if (limit < SignalfdSiginfo.size) return E.EINVAL;
    const records: Uint8Array[] = [];
    while (SignalfdSiginfo.size * (records.length + 1) <= limit) {
      const signal = takePending(thread, this.set);
      if (signal === undefined) break;
      const { number, code, sender, value } = signal;
      records.push(
        SignalfdSiginfo.encode({
          ssi_signo: number,
          ssi_code: code,
          ssi_pid: sender,
          ssi_uid: USER_ID,
          ssi_status: value,
          ssi_int: value,
          ssi_ptr: value,
        }),
      );
    }
    this.reads += records.length;
    return records.length > 0 ? joined(records) : E.EAGAIN;
  }
}

export class ProcessHandle extends Description {
  readonly process: Process;

  constructor(process: Process) {
    super();
    this.process = process;
  }

  get label(): string {
    return 'anon_inode:[pidfd]';
  }

  override events(): number {
    return this.process.status === null ? 0 : C.POLLIN;
  }
}
