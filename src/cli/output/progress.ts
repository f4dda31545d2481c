import { printable } from '../../core/base/text/display.ts';
import { plural, withCommas } from '../../report/terminal/text.ts';
import { canRedraw, statusLine } from './terminal.ts';

const REDRAW_EVERY_MS = 100;

/**
 * Shows the progress line on standard error until the work has ended. Does nothing if standard error cannot redraw a line.
 *
 * @param line formats the current state; null draws nothing
 */
export async function whileShown<Result>(
  line: (elapsedMs: number) => string | null,
  work: Promise<Result>,
): Promise<Result> {
  if (!canRedraw()) return work;
  const startedMs = performance.now();
  const timer = setInterval(() => statusLine(line(performance.now() - startedMs)), REDRAW_EVERY_MS);
  try {
    return await work;
  } finally {
    clearInterval(timer);
    statusLine(null);
  }
}

/** The progress of a sweep. */
export interface Standing {
  readonly scenario: string;
  readonly done: number;
  readonly total: number;
  readonly failed: number;
  readonly elapsedMs: number;
}

/**
 * Formats the progress line, such as `▇▇▇▁▁▁▁▁▁▁ 60 of 200 seeds · 180 per second · 2 failed · 3 s left ·
 * raft-leader-crash`.
 */
export function progressLine({ scenario, done, total, failed, elapsedMs }: Standing): string {
  const width = 20;
  const filled = Math.floor((width * done) / total);
  const leftSeconds = Math.ceil((elapsedMs / done / 1000) * (total - done));
  const bar = '▇'.repeat(filled) + '▁'.repeat(width - filled);
  const facts = [
    `${bar} ${withCommas(done)} of ${plural(total, 'seed')}`,
    `${spokenRate((done * 1000) / elapsedMs)} per second`,
    ...(failed === 0 ? [] : [`${withCommas(failed)} failed`]),
    `${spokenSeconds(leftSeconds)} left`,
    printable(scenario),
  ];
  return facts.join(' · ');
}

/** Formats a number of seconds, such as `42 s`, `3 min 5 s` or `2 h 10 min`. */
export function spokenSeconds(seconds: number): string {
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return `${Math.floor(seconds / 3600)} h ${Math.floor((seconds % 3600) / 60)} min`;
}

export function elapsed(ms: number): string {
  return spokenSeconds(Math.floor(ms / 1000));
}

/** The last line on standard error. Reports never contain wall-clock time, so that they are reproducible. */
export function finalLine(seeds: number, elapsedMs: number, noun = 'seed'): string {
  const seconds = elapsedMs / 1000;
  const shown = seconds < 10 ? seconds.toFixed(2) : seconds.toFixed(0);
  return `${plural(seeds, noun)} in ${shown} s (${spokenRate(seeds / seconds)} per second)`;
}

export function spokenRate(perSecond: number): string {
  return perSecond < 10 ? perSecond.toFixed(1) : perSecond.toFixed(0);
}
