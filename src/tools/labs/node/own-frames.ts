import { sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { RunViolation } from '../../../core/runner/scenario-result.ts';

const FRAME = /^\s+at /;

export function withOwnFrames(violation: RunViolation): RunViolation {
  return violation.kind === 'error' ? { ...violation, message: ownFramesIn(violation.message) } : violation;
}

/**
 * Keeps only the stack frames in the graded files, and names those files as the student does. The grader process runs in
 * a temporary copy of them.
 */
export function ownFramesIn(text: string): string {
  const [url, path] = [`${pathToFileURL(process.cwd())}/`, process.cwd() + sep];
  const lines = text.split('\n').filter((line) => !FRAME.test(line) || line.includes(url) || line.includes(path));
  return lines.join('\n').replaceAll(url, '').replaceAll(path, '');
}
