/** Chooses the addresses that Linux would give to mappings if it did not randomise them. */

import * as C from '../../abi/constants.ts';
import { wholePages } from '../../files/shared-ranges.ts';
import { PAGE, regionsOf } from './address-space.ts';
import { SYS } from './linux.ts';

/** Makes a traced thread execute a real system call, and returns its result. */
export type Inject = (number: number, args: readonly number[]) => number;

/** The arguments of mmap. */
export interface MapRequest {
  readonly address: number;
  readonly length: number;
  readonly protection: number;
  readonly flags: number;
  readonly fd: number;
  readonly offset: number;
}

/** Mappings grow down from this address if the stack's limit is 8 MB. */
export const MAPPINGS_END = 0x7ffff7fff000;
/** The usual value of vm.mmap_min_addr. */
const LOWEST_ADDRESS = 65_536;
const HUGE_PAGE = 2 ** 21;
/** Mappings with MAP_32BIT grow up within this range. */
const LOW = { start: 2 ** 30, end: 2 ** 31 };

export function roundedDown(value: number, unit: number): number {
  return value - (value % unit);
}

export function injectMap(inject: Inject, { address, length, protection, flags, fd, offset }: MapRequest): number {
  return inject(SYS.mmap, [address, length, protection, flags, fd, offset]);
}

/** Whether Linux aligns such a mapping for huge pages. That depends on its version and on the file system. */
function isAligned(inject: Inject, request: MapRequest, length: number, offset: number): boolean {
  if (length < HUGE_PAGE) return false;
  const trial = { ...request, protection: C.PROT_NONE, flags: request.flags & ~C.MAP_32BIT };
  const first = injectMap(inject, trial);
  if (first < 0) return false;
  // The page that remains shifts the second attempt, so both cannot be aligned by chance.
  inject(SYS.munmap, [first, length - PAGE]);
  const second = injectMap(inject, trial);
  inject(SYS.munmap, [second, length]);
  inject(SYS.munmap, [first + length - PAGE, PAGE]);
  return (first - offset) % HUGE_PAGE === 0 && (second - offset) % HUGE_PAGE === 0;
}

/** Returns the request with its address. A request that has a fixed address, or must fail, is returned unchanged. */
export function placed(pid: number, inject: Inject, request: MapRequest): MapRequest {
  const { flags } = request;
  const length = wholePages(request.length);
  if (flags & (C.MAP_FIXED | C.MAP_FIXED_NOREPLACE) || length <= 0) return request;
  const regions = regionsOf(pid);
  const isFree = (address: number, size = length) =>
    regions.every(({ start, end }) => end <= address || start >= address + size);
  const at = (address: number) => ({ ...request, address, flags: flags | C.MAP_FIXED_NOREPLACE });

  const hint = roundedDown(request.address, PAGE);
  const limit = flags & C.MAP_32BIT ? LOW.end : MAPPINGS_END;
  if (hint >= LOWEST_ADDRESS && hint + length <= limit && isFree(hint)) return at(hint);

  const offset = flags & C.MAP_ANONYMOUS ? 0 : request.offset;
  const padding = isAligned(inject, request, length, offset) ? HUGE_PAGE : 0;
  if (flags & C.MAP_32BIT) {
    const candidates = [LOW.start, ...regions.map(({ end }) => end)];
    const bottom = candidates.find((each) => each >= LOW.start && isFree(each, length + padding))!;
    return { ...request, address: padding === 0 ? bottom : roundedDown(bottom + padding - 1, padding) };
  }
  let top = MAPPINGS_END;
  for (const { start, end } of regions.toReversed()) {
    if (top - end >= length + padding) break;
    top = Math.min(top, start);
  }
  return top < length + padding ? request : at(roundedDown(top - length - offset, padding || 1) + offset);
}
