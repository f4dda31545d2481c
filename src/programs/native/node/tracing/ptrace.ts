import * as C from '../../abi/constants.ts';
import { Batch } from './batch.ts';
import { AT, DATA_BYTES, get64, type Linux, SYS, set64 } from './linux.ts';

/** Indexes into `user_regs_struct`. */
export const R = {
  bp: 4,
  bx: 5,
  r10: 7,
  r9: 8,
  r8: 9,
  ax: 10,
  cx: 11,
  dx: 12,
  si: 13,
  di: 14,
  call: 15,
  ip: 16,
  sp: 19,
  fs: 21,
};
export const REGISTER_WORDS = 54;

const REQUEST = {
  poke: 5,
  cont: 7,
  step: 9,
  getRegisters: 12,
  setRegisters: 13,
  options: 0x4200,
  setInfo: 0x4203,
  getRegisterSet: 0x4204,
  getMask: 0x420a,
  setMask: 0x420b,
};
/** Trace fork, vfork, clone, exec and seccomp, and kill the traced processes if the supervisor dies. */
const OPTIONS = 0x2 | 0x4 | 0x8 | 0x10 | 0x80 | 0x100000;
const WAIT_ALL = 0x40000000;
const IOVEC_BYTES = 16;
/** A placeholder in a batch. */
const VARIES = 0;

/** What `wait` reports. A positive number is a signal that is about to be delivered. */
export const EVENT = { call: 0, exec: -11, other: -12, gone: -13 } as const;

/** The requests that nearly every trapped call needs. All threads share them, and fill in their own IDs. */
export class FrequentRequests {
  readonly linux: Linux;
  private readonly resumption: Batch;
  private readonly copying: Batch;

  constructor(linux: Linux) {
    const { base } = linux;
    this.linux = linux;
    this.resumption = new Batch(linux, [
      [SYS.ptrace, REQUEST.setRegisters, VARIES, 0, base + AT.registers],
      [SYS.ptrace, REQUEST.cont, VARIES, 0, VARIES],
      [SYS.wait4, VARIES, base + AT.status, WAIT_ALL],
      [SYS.ptrace, REQUEST.getRegisters, VARIES, 0, base + AT.registers],
    ]);
    this.copying = new Batch(linux, [[VARIES, VARIES, base + AT.vectors, 1, base + AT.vectors + IOVEC_BYTES, 1]]);
  }

  /** Returns false if the thread is ending. */
  resume(tid: number, signal: number): boolean {
    const { resumption } = this;
    resumption.set(0, 2, tid);
    resumption.set(1, 2, tid);
    resumption.set(1, 4, signal);
    resumption.set(2, 1, tid);
    resumption.set(3, 2, tid);
    return resumption.run() >= 0;
  }

  /** Calls process_vm_readv or process_vm_writev with the two vectors in the supervisor's buffer. */
  copy(call: number, tid: number): number {
    this.copying.set(0, 0, call);
    this.copying.set(0, 1, tid);
    return this.copying.run();
  }
}

/** The ptrace requests for one thread. */
export class Ptrace {
  readonly linux: Linux;
  readonly pid: number;
  readonly tid: number;
  /** The last status that wait4 has returned. */
  status = 0;
  private readonly frequent: FrequentRequests;

  constructor(frequent: FrequentRequests, pid: number, tid: number) {
    this.frequent = frequent;
    this.linux = frequent.linux;
    this.pid = pid;
    this.tid = tid;
  }

  private request(request: number, address: number, data: number | bigint): number {
    return this.linux.call(SYS.ptrace, request, this.tid, address, data, 0, 0);
  }

  wait(): number {
    const { linux } = this;
    while (linux.call(SYS.wait4, this.tid, linux.base + AT.status, WAIT_ALL, 0, 0, 0) < 0) {
      // Retry after EINTR, but not if the thread no longer exists.
      if (!this.send(0)) return EVENT.gone;
    }
    return this.takeStatus();
  }

  private takeStatus(): number {
    const status = this.linux.words[AT.status / 4]!;
    this.status = status;
    if ((status & 0xff) !== 0x7f) return EVENT.gone;
    const event = status >> 16;
    // In a container, the filter reports most calls with SIGSYS, which is never delivered.
    if (event === 7 || status >> 8 === C.SIGSYS) return EVENT.call;
    return event === 0 ? status >> 8 : event === 4 ? EVENT.exec : EVENT.other;
  }

  send(signal: number): boolean {
    return this.linux.call(SYS.tgkill, this.pid, this.tid, signal, 0, 0, 0) === 0;
  }

  setOptions(): void {
    this.request(REQUEST.options, 0, OPTIONS);
  }

  /** Lets the thread run, and returns its next event. */
  proceed(signal = 0): number {
    this.request(REQUEST.cont, 0, signal);
    return this.wait();
  }

  /** Does the same as `setRegisters`, `proceed` and `getRegisters`. */
  proceedWithRegisters(signal: number): number {
    return this.frequent.resume(this.tid, signal) ? this.takeStatus() : this.wait();
  }

  /** Executes one instruction. */
  step(): number {
    this.request(REQUEST.step, 0, 0);
    return this.wait();
  }

  /** Returns the registers, at the start of the supervisor's buffer. */
  getRegisters(): Int32Array {
    this.request(REQUEST.getRegisters, 0, this.linux.base + AT.registers);
    return this.linux.words;
  }

  register(index: number): number {
    return get64(this.getRegisters(), index);
  }

  /** Sets the registers from the start of the supervisor's buffer. */
  setRegisters(): void {
    this.request(REQUEST.setRegisters, 0, this.linux.base + AT.registers);
  }

  /** Returns a register set, such as the vector registers, by the type of its ELF note. */
  registerSet(type: number): Buffer {
    const { words, base, bytes } = this.linux;
    set64(words, AT.vectors / 8, base + AT.data);
    set64(words, AT.vectors / 8 + 1, 65_536);
    const isKnown = this.request(REQUEST.getRegisterSet, type, base + AT.vectors) === 0;
    return Buffer.from(bytes.subarray(AT.data, AT.data + (isKnown ? get64(words, AT.vectors / 8 + 1) : 0)));
  }

  setSignalInfo(info: Uint8Array): void {
    this.linux.bytes.set(info, AT.small);
    this.request(REQUEST.setInfo, 0, this.linux.base + AT.small);
  }

  get mask(): bigint {
    this.request(REQUEST.getMask, 8, this.linux.base + AT.small);
    return this.linux.bytes.readBigUInt64LE(AT.small);
  }

  set mask(mask: bigint) {
    this.linux.bytes.writeBigUInt64LE(mask, AT.small);
    this.request(REQUEST.setMask, 8, this.linux.base + AT.small);
  }

  /** Overwrites whole words, even in memory that is not writable. */
  poke(address: number, bytes: Buffer): void {
    for (let at = 0; at < bytes.length; at += 8) this.request(REQUEST.poke, address + at, bytes.readBigInt64LE(at));
  }

  private transfer(call: number, address: number, length: number): boolean {
    if (length === 0) return true;
    const { words, base } = this.linux;
    set64(words, AT.vectors / 8, base + AT.data);
    set64(words, AT.vectors / 8 + 1, length);
    set64(words, AT.vectors / 8 + 2, address);
    set64(words, AT.vectors / 8 + 3, length);
    return this.frequent.copy(call, this.tid) === length;
  }

  /** Returns null if the memory is not readable. The result is valid until the next access to any thread. */
  read(address: number, length: number): Uint8Array | null {
    if (length <= DATA_BYTES) {
      const isRead = this.transfer(SYS.readMemory, address, length);
      return isRead ? new Uint8Array(this.linux.buffer, AT.data, length) : null;
    }
    const bytes = new Uint8Array(length);
    for (let at = 0; at < length; at += DATA_BYTES) {
      const part = this.read(address + at, Math.min(DATA_BYTES, length - at));
      if (part === null) return null;
      bytes.set(part, at);
    }
    return bytes;
  }

  view(address: number, length: number): DataView | null {
    return this.transfer(SYS.readMemory, address, length) ? this.linux.data : null;
  }

  /** Returns null if the memory is not readable. */
  readWord(address: number): number | null {
    if (!this.transfer(SYS.readMemory, address, 8)) return null;
    return this.linux.bytes.readUInt32LE(AT.data) + this.linux.bytes.readUInt32LE(AT.data + 4) * 2 ** 32;
  }

  write(address: number, bytes: Uint8Array): boolean {
    if (bytes.length > DATA_BYTES)
      return (
        this.write(address, bytes.subarray(0, DATA_BYTES)) &&
        this.write(address + DATA_BYTES, bytes.subarray(DATA_BYTES))
      );
    this.linux.bytes.set(bytes, AT.data);
    return this.transfer(SYS.writeMemory, address, bytes.length);
  }
}
