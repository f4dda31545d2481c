import { ftruncateSync } from 'node:fs';
import type { SharedClock } from '../../tracer.ts';
import { VDSO } from '../guest/images.ts';
import { get64, type Linux, set64 } from './linux.ts';

/** The address of the pages in every traced process. The C files in `guest/` have the same number. */
export const SHARED = 0x6fff00000000;
const [GADGET_AT, CLOCK_AT, SCRATCH_AT] = [0x1ff0, 0x2000, 0x3000];
export const SHARED_BYTES = 0x5000;

/** The numbers of two calls that only the supervisor knows: the end of an injected call, and polling the clock. */
export const [RETURN, POLLS] = [0x7fff, 0x7ffe];
/** mov eax, ebx; syscall; mov rdi, rax; mov eax, RETURN; syscall */
export const GADGET = Buffer.from('89d80f054889c7b8ff7f00000f059090', 'hex');
export const GADGET_ADDRESS = SHARED + GADGET_AT;

/** The clock readings between two system calls after which a thread lets others run. */
const READS_PER_TURN = 200;
const NS_PER_READ = 100;

/** The memory that the supervisor shares with every traced process: the vDSO, the clock and scratch space. */
export class SharedPages {
  readonly fd: number;
  private readonly bytes: Buffer;
  private readonly clock: Int32Array;

  constructor(linux: Linux) {
    this.fd = linux.memoryFile();
    ftruncateSync(this.fd, SHARED_BYTES);
    this.bytes = linux.mapShared(this.fd, SHARED_BYTES);
    this.bytes.set(Buffer.from(VDSO, 'base64'));
    this.bytes.set(GADGET, GADGET_AT);
    this.clock = new Int32Array(this.bytes.buffer, CLOCK_AT, 6);
  }

  setClock({ ns, wallOffsetUs }: SharedClock): void {
    set64(this.clock, 0, ns);
    set64(this.clock, 1, wallOffsetUs);
    this.clock[4] = READS_PER_TURN;
  }

  get ns(): number {
    return get64(this.clock, 0);
  }

  /** Reads the clock for a thread, as the vDSO does. */
  readClock(): number {
    this.clock[4]! -= 1;
    set64(this.clock, 0, this.ns + NS_PER_READ);
    return this.ns;
  }

  get hasReadsLeft(): boolean {
    return this.clock[4]! > 0;
  }

  /** Copies a path or bytes to memory that traced threads can read, and returns their address. */
  scratch(content: string | Uint8Array): number {
    if (typeof content === 'string') this.bytes.write(`${content}\0`, SCRATCH_AT, 'latin1');
    else this.bytes.set(content, SCRATCH_AT);
    return SHARED + SCRATCH_AT;
  }
}
