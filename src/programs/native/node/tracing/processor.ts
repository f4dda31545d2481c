import { AT, type Linux, SYS } from './linux.ts';

/** push rbx; mov r8, rdx; mov eax, edi; mov ecx, esi; cpuid; store eax, ebx, ecx and edx at r8; pop rbx; ret */
const CPUID = Buffer.from('534989d089f889f10fa241890041895804418948084189500c5bc3', 'hex');
const MASK_BYTES = 128;

/** The real processor: what programs learn about it, and the core on which they run. */
export class Processor {
  /** False once Linux has said that this processor cannot trap CPUID. A program can then discover and use RDRAND. */
  trapsCpuid = true;
  private readonly linux: Linux;
  private readonly leaves = new Map<string, Int32Array>();
  private realCpuid: ((leaf: number, subleaf: number, into: number) => void) | null = null;
  /** The cores that the supervisor could use before it was pinned. */
  private allowedCores: Buffer | null = null;

  constructor(linux: Linux) {
    this.linux = linux;
  }

  /** Returns the result of CPUID, without hardware random numbers and without the identity of the core. */
  cpuid(leaf: number, subleaf: number): Int32Array {
    const { linux } = this;
    let result = this.leaves.get(`${leaf} ${subleaf}`);
    if (result !== undefined) return result;
    this.realCpuid ??= linux.functionOf(CPUID, 'void', ['int', 'int', 'long']);
    this.realCpuid!(leaf, subleaf, linux.base + AT.small);
    result = linux.words.slice(AT.small / 4, AT.small / 4 + 4);
    if (leaf === 1) [result[1], result[2]] = [result[1]! & 0xffffff, result[2]! & ~(1 << 30)];
    // RDSEED, transactional memory and RDPID.
    if (leaf === 7 && subleaf === 0) [result[1], result[2]] = [result[1]! & ~0x40810, result[2]! & ~(1 << 22)];
    if (leaf === 0xb || leaf === 0x1f || leaf >>> 0 === 0x80000026) result[3] = 0;
    if (leaf >>> 0 === 0x8000001e) [result[0], result[1], result[2]] = [0, result[1]! & 0xff00, 0];
    this.leaves.set(`${leaf} ${subleaf}`, result);
    return result;
  }

  /**
   * Keeps the supervisor on its current core, because switching to a traced thread is much cheaper there. The processes
   * that it starts inherit this setting.
   */
  pin(): void {
    const { linux } = this;
    const { base, bytes, words } = linux;
    const mask = bytes.subarray(AT.small, AT.small + MASK_BYTES).fill(0);
    if (linux.call(SYS.getAffinity, 0, MASK_BYTES, base + AT.small, 0, 0, 0) < 0) return;
    this.allowedCores = Buffer.from(mask);
    linux.call(SYS.getcpu, base + AT.status, 0, 0, 0, 0, 0);
    const core = words[AT.status / 4]!;
    mask.fill(0)[core >> 3] = 1 << (core & 7);
    linux.call(SYS.setAffinity, 0, MASK_BYTES, base + AT.small, 0, 0, 0);
  }

  unpin(): void {
    const { linux, allowedCores } = this;
    if (allowedCores === null) return;
    linux.bytes.set(allowedCores, AT.small);
    linux.call(SYS.setAffinity, 0, MASK_BYTES, linux.base + AT.small, 0, 0, 0);
    this.allowedCores = null;
  }
}
