/** What /proc says about the memory of a traced process. */
import { closeSync, openSync, readFileSync, readSync } from 'node:fs';
import * as C from '../../abi/constants.ts';

export const PAGE = 4096;
const PAGES_PER_READ = 2 ** 17;

export interface Region {
  readonly start: number;
  readonly end: number;
  /** As in `r-xp`. */
  readonly permissions: string;
  readonly offset: number;
  /** The mapped file, a name such as `[stack]`, or an empty string. */
  readonly path: string;
}

export function regionsOf(pid: number): readonly Region[] {
  const lines = readFileSync(`/proc/${pid}/maps`, 'utf8').matchAll(/^(\w+)-(\w+) (\S+) (\w+) \S+ \d+ *(.*)$/gm);
  const hex = (digits: string | undefined) => Number.parseInt(digits!, 16);
  return Array.from(lines, ([, start, end, permissions, offset, path]) => {
    return { start: hex(start), end: hex(end), permissions: permissions!, offset: hex(offset), path: path! };
  }).filter(({ start }) => start < 2 ** 53);
}

/** Returns the parts of a region that are in memory or in swap. The process has never touched the rest. */
export function touchedRanges(pid: number, { start, end }: Region): readonly (readonly [start: number, end: number])[] {
  const ranges: [number, number][] = [];
  const fd = openSync(`/proc/${pid}/pagemap`, 'r');
  const entries = Buffer.alloc(8 * Math.min(PAGES_PER_READ, (end - start) / PAGE));
  try {
    for (let first = start; first < end; first += PAGES_PER_READ * PAGE) {
      const count =
        readSync(fd, entries, 0, 8 * Math.min(PAGES_PER_READ, (end - first) / PAGE), (8 * first) / PAGE) / 8;
      for (let page = 0; page < count; page += 1) {
        if ((entries[8 * page + 7]! & 0xc0) === 0) continue;
        const [address, last] = [first + page * PAGE, ranges.at(-1)];
        if (last?.[1] === address) last[1] += PAGE;
        else ranges.push([address, address + PAGE]);
      }
    }
  } finally {
    closeSync(fd);
  }
  return ranges;
}

/** Unlike the current size, the peak hardly depends on the moment at which it is read. */
export function peakResidentBytes(pid: number): number {
  return 1024 * Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? 0);
}

export function hasRandomAddresses(pid: number): boolean {
  return !(Number.parseInt(readFileSync(`/proc/${pid}/personality`, 'latin1'), 16) & C.ADDR_NO_RANDOMIZE);
}
