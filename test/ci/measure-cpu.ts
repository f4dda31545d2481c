// A setup file that measures the CPU time of each test file, for record-results.ts.
import { readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
  }
}

/** Linux reports CPU time in hundredths of a second. */
const TICKS_PER_SECOND = 100;
/** The positions of utime, stime, cutime and cstime, counted from the field after the program's name (see proc(5)). */
const TIME_FIELDS = { start: 11, end: 15 };

/** The CPU time of a process and its descendants, whether they have ended or not. It is 0 without `/proc`. */
function cpuSecondsOf(pid: number): number {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ');
    const ticks = fields.slice(TIME_FIELDS.start, TIME_FIELDS.end).reduce((sum, field) => sum + Number(field), 0);
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    return children.map(Number).reduce((sum, child) => sum + cpuSecondsOf(child), ticks / TICKS_PER_SECOND);
  } catch {
    return 0;
  }
}

const before = cpuSecondsOf(process.pid);
// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a pattern, from which it reads the names of fixtures.
afterAll(({}, file) => {
  file.meta.cpuSeconds = Math.max(0, cpuSecondsOf(process.pid) - before);
});
