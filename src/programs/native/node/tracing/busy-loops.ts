/**
 * Recognises a thread that waits for another thread in a loop without a system call.
 *
 * A timer interrupts the thread at an arbitrary instruction, so stopping it there would not be repeatable. The thread is
 * therefore stopped only if an iteration of its loop changes neither registers nor memory, and always at the same
 * instruction of that loop. The number of iterations before the interruption then makes no difference.
 */
import { createHash } from 'node:crypto';
import { regionsOf, touchedRanges } from './address-space.ts';
import { get64 } from './linux.ts';
import { type Ptrace, R, REGISTER_WORDS } from './ptrace.ts';

export const [SIGTRAP, TICK] = [5, 26];
const CHUNK = 2 ** 18;
const LONGEST_LOOP = 1500;
const VECTOR_REGISTERS = 0x202;

export interface Loop {
  /** The number of instructions in one iteration. */
  readonly length: number;
  /** The registers at the instruction where the thread waits. */
  readonly state: string;
}

/** Executes a thread one instruction at a time. */
export class Stepper {
  /** The event that ended the stepping, or null if the thread can simply continue. */
  event: number | null = null;
  private readonly thread: Ptrace;
  private next: number;

  constructor(thread: Ptrace) {
    this.thread = thread;
    this.next = thread.register(R.ip);
  }

  /** Returns the registers after one more instruction, or null if that instruction cannot be part of a busy loop. */
  private step(): string | null {
    const { thread } = this;
    const code = thread.read(this.next, 2);
    // SYSCALL and PUSHF would show the program the trap flag, and INT3 would look like the end of a step.
    if (code === null || (code[0] === 0x0f && code[1] === 0x05) || code[0] === 0x9c || code[0] === 0xcc) return null;
    let event = thread.step();
    while (event === TICK) event = thread.step();
    if (event !== SIGTRAP) this.event = event;
    if (event !== SIGTRAP) return null;
    this.next = get64(thread.getRegisters(), R.ip);
    return thread.linux.bytes.toString('latin1', 0, 4 * REGISTER_WORDS);
  }

  /** Returns the registers after each instruction until they equal `state`, or null if they do not within `limit`. */
  private stepTo(state: string, limit: number): readonly string[] | null {
    const states: string[] = [];
    while (states.length < limit) {
      const reached = this.step();
      if (reached === null) return null;
      states.push(reached);
      if (reached === state) return states;
    }
    return null;
  }

  /** Whether a thread that waits in a loop returns to the same place. */
  repeats({ state, length }: Loop): boolean {
    return this.stepTo(state, length) !== null;
  }

  /**
   * Returns the loop that the thread cannot leave by itself, or null.
   *
   * @param proven the loops of this process that are known to change no memory. Reading all memory is slow.
   */
  findLoop(proven: Set<string>): Loop | null {
    const first = this.step();
    const states = first === null ? null : this.stepTo(first, LONGEST_LOOP);
    if (states === null) return null;
    const state = states.toSorted().find((each, at, all) => each !== all[at - 1] && each !== all[at + 1])!;
    const loop = { state, length: states.length };
    if (!this.repeats(loop)) return null;
    const instructions = states
      .map((each) => each.slice(8 * R.ip, 8 * R.ip + 8))
      .sort()
      .join();
    const isProven = proven.has(instructions);
    const before = this.digest(!isProven);
    if (!this.repeats(loop) || this.digest(!isProven) !== before) return null;
    proven.add(instructions);
    return loop;
  }

  /** Returns a hash of the vector registers and optionally of all writable memory. */
  private digest(withMemory: boolean): string {
    const { thread } = this;
    const hash = createHash('sha1').update(thread.registerSet(VECTOR_REGISTERS));
    for (const region of withMemory ? regionsOf(thread.pid) : []) {
      if (region.permissions[1] !== 'w') continue;
      for (const [start, end] of touchedRanges(thread.pid, region))
        for (let at = start; at < end; at += CHUNK) hash.update(thread.read(at, Math.min(CHUNK, end - at)) ?? '');
    }
    return hash.digest('hex');
  }
}
