/**
 * Makes `std::random_device` call getrandom. libstdc++ prefers RDSEED and RDRAND, which cannot be intercepted. Hiding
 * them from CPUID is not enough, because it probes for them whenever a program constructs a device.
 */
import { ElfFile } from '../inspection/elf-file.ts';
import type { Ptrace } from './ptrace.ts';

const LIBRARY = /\/libstdc\+\+\.so[.\d]*$/;
/** `std::random_device::_M_getval()`, which produces every number. */
const FUNCTION = '_ZNSt13random_device9_M_getvalEv';
/** endbr64; push rax; mov rdi, rsp; mov esi, 4; xor edx, edx; mov eax, 318; syscall; pop rax; ret */
const GETRANDOM = Buffer.from('f30f1efa504889e7be0400000031d2b83e0100000f0558c3', 'hex');

export interface MappedCode {
  /** The real path of the file. */
  readonly path: string;
  readonly address: number;
  readonly offset: number;
  readonly length: number;
}

/** Changes only the process's private copy of the code, and does nothing if the code is of another file. */
export function replaceRandomDevice(thread: Ptrace, { path, address, offset, length }: MappedCode): void {
  const start = LIBRARY.test(path) ? (ElfFile.open(path)?.offsetOf(FUNCTION) ?? null) : null;
  if (start !== null && start >= offset && start + GETRANDOM.length <= offset + length)
    thread.poke(address + start - offset, GETRANDOM);
}
