// @ts-check
// Reports the CPU time of test files, and compares it with test/ci/costs.json.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** @typedef {import('./journal.js').FileResult} FileResult */
/** @typedef {Readonly<Record<string, number>>} Costs CPU seconds by test file */

const COMMITTED = 'test/ci/costs.json';
const MEASURED = '.builds/ci/costs.json';
const FILES_SHOWN = 20;
/** The order of cheaper files does not matter, so they are not listed. */
const LEAST_LISTED_SECONDS = 5;
/** A file's budget allows for a slower machine, and for a build that another file paid for last time. */
const BUDGET = { factor: 2, extraSeconds: 20 };

/**
 * @param {readonly FileResult[]} results
 * @param {Costs} listed
 */
export function costLines(results, listed) {
  const sorted = results.toSorted((a, b) => b.cpuSeconds - a.cpuSeconds);
  const totalMinutes = sorted.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0) / 60;
  const lines = [
    `The test files took ${totalMinutes.toFixed(1)} CPU minutes, with their child processes. The costliest:`,
  ];
  for (const [rank, { file, cpuSeconds }] of sorted.entries()) {
    const budget = BUDGET.factor * (listed[file] ?? 0) + BUDGET.extraSeconds;
    const note = cpuSeconds > budget ? ` (over its budget of ${budget} s)` : '';
    if (rank < FILES_SHOWN || note !== '') lines.push(`${cpuSeconds.toFixed(1).padStart(7)} s  ${file}${note}`);
  }
  return lines;
}

/**
 * Prints the costliest files, and writes a list that can replace the committed one.
 * @param {readonly FileResult[]} results
 */
export function reportCosts(results) {
  if (results.length === 0) return;
  /** @type {Costs} */
  const listed = JSON.parse(readFileSync(COMMITTED, 'utf8'));
  console.log(costLines(results, listed).join('\n'));
  const measured = Object.fromEntries(results.map(({ file, cpuSeconds }) => [file, Math.round(cpuSeconds)]));
  const entries = Object.entries({ ...listed, ...measured });
  const kept = entries.filter(([file, seconds]) => seconds >= LEAST_LISTED_SECONDS && existsSync(file));
  writeFileSync(MEASURED, `${JSON.stringify(Object.fromEntries(kept.sort()), null, 2)}\n`);
}
