/**
 * The calls that only rearrange a process's own memory. Linux performs them, and they take no virtual time. The
 * supervisor watches them to follow shared mappings, to choose addresses, and to notice that the real machine is full.
 */

import { LimitExceeded } from '../../../os/errno.ts';
import * as C from '../../abi/constants.ts';
import { E } from '../../errno.ts';
import { type SharedRanges, wholePages } from '../../files/shared-ranges.ts';
import { PAGE, regionsOf } from './address-space.ts';
import { SYS } from './linux.ts';
import { type Inject, injectMap, MAPPINGS_END, type MapRequest, placed } from './placement.ts';

const PRIVATE_MEMORY = C.MAP_PRIVATE | C.MAP_ANONYMOUS;
/** The simulated kernel handles huge and locked pages, because their availability depends on the machine. */
const KIND_OF_MEMORY = PRIVATE_MEMORY | C.MAP_SHARED | C.MAP_HUGETLB | C.MAP_LOCKED;
/** A node always overcommits memory. From this size on, the real machine might not unless it is told to. */
const OVERCOMMITTED_BYTES = 2 ** 30;
/** A larger request may fail on any machine, for lack of addresses. */
const PLAUSIBLE_BYTES = 2 ** 40;

export class MemoryCalls {
  private readonly pid: number;
  private readonly inject: Inject;
  private readonly shared: SharedRanges;
  private readonly choosesAddresses: boolean;

  constructor(pid: number, inject: Inject, shared: SharedRanges, choosesAddresses: boolean) {
    this.pid = pid;
    this.inject = inject;
    this.shared = shared;
    this.choosesAddresses = choosesAddresses;
  }

  /**
   * Returns the result of a call, or null if the simulated kernel must handle it.
   *
   * @param call the number and the six arguments
   */
  perform(call: Float64Array): number | null {
    switch (call[0]) {
      case SYS.mmap: {
        const [, address = 0, length = 0, protection = 0, flags = 0, fd = 0, offset = 0] = call;
        if ((flags & KIND_OF_MEMORY) !== PRIVATE_MEMORY) return null;
        return this.mmap({ address, length, protection, flags, fd, offset });
      }
      case SYS.munmap:
        return this.munmap(call[1]!, call[2]!);
      case SYS.mprotect:
        return this.mprotect(call[1]!, call[2]!, call[3]!);
      case SYS.mremap:
        return this.mremap(call[1]!, call[2]!, call[3]!, call[4]!, call[5]!);
      case SYS.brk:
        return this.brk(call[1]!);
      default:
        return null;
    }
  }

  mmap(wanted: MapRequest): number {
    const { address, length, flags } = wanted;
    const request = length < OVERCOMMITTED_BYTES ? wanted : { ...wanted, flags: flags | C.MAP_NORESERVE };
    const result = injectMap(this.inject, this.choosesAddresses ? placed(this.pid, this.inject, request) : request);
    if (result >= 0) this.shared.remove(result, length);
    else if (!(flags & C.MAP_32BIT) && address >= 0 && address < MAPPINGS_END) requireRealMemory(result, length);
    return result;
  }

  munmap(address: number, length: number): number {
    const result = this.inject(SYS.munmap, [address, length]);
    if (result === 0) this.shared.remove(address, length);
    // Splitting a mapping can exceed the limit on their number.
    requireRealMemory(result, length);
    return result;
  }

  private mprotect(address: number, length: number, protection: number): number {
    if (protection & C.PROT_WRITE) this.shared.allowStores(address, length);
    const result = this.inject(SYS.mprotect, [address, length, protection]);
    // ENOMEM is also the error for a range that the program has not mapped.
    if (result === E.ENOMEM && this.isMapped(address, length)) requireRealMemory(result, length);
    return result;
  }

  isMapped(address: number, length: number): boolean {
    // With this flag, Linux only checks the range.
    return this.inject(SYS.msync, [address, length, C.MS_ASYNC]) === 0;
  }

  /** Linux reports a refusal by returning the old end of the heap. */
  private brk(wanted: number): number {
    const result = this.inject(SYS.brk, [wanted]);
    if (result >= wanted) return result;
    // On any machine, the heap must end at least one page before the next mapping.
    const isBlocked = regionsOf(this.pid).some(({ start, end }) => end > wholePages(result) && start < wanted + PAGE);
    if (!isBlocked) requireRealMemory(E.ENOMEM, wanted - result);
    return result;
  }

  private mremap(from: number, oldLength: number, length: number, flags: number, to: number): number {
    const remap = (how: number, address: number) => this.inject(SYS.mremap, [from, oldLength, length, how, address]);
    const leavesAddress = (flags & (C.MREMAP_MAYMOVE | C.MREMAP_FIXED)) === C.MREMAP_MAYMOVE;
    const keepsOld = (flags & C.MREMAP_DONTUNMAP) !== 0;
    let result: number;
    if (this.choosesAddresses && leavesAddress) {
      // Linux moves a mapping only if it cannot resize it in place.
      result = keepsOld ? E.ENOMEM : remap(flags & ~C.MREMAP_MAYMOVE, 0);
      if (result === E.ENOMEM) result = remap(flags | C.MREMAP_FIXED, this.destinationOf(from, length));
    } else result = remap(flags, to);
    if (result >= 0) this.shared.move(from, keepsOld ? 0 : oldLength, result, length);
    else if (leavesAddress) requireRealMemory(result, length);
    return result;
  }

  /** Linux aligns shared and private memory by different rules. */
  private destinationOf(from: number, length: number): number {
    const flags = this.shared.at(from) === undefined ? PRIVATE_MEMORY : C.MAP_SHARED | C.MAP_ANONYMOUS;
    const request = { address: 0, length, protection: C.PROT_NONE, flags: flags | C.MAP_NORESERVE, fd: -1, offset: 0 };
    return placed(this.pid, this.inject, request).address;
  }
}

function requireRealMemory(result: number, length: number): void {
  if (result !== E.ENOMEM || length <= 0 || length > PLAUSIBLE_BYTES) return;
  throw new LimitExceeded(
    `asked for ${Math.ceil(length / 2 ** 20)} MB of memory, which this machine refused. ` +
      'Check `ulimit -d`, `ulimit -v`, vm.overcommit_memory and vm.max_map_count',
  );
}
