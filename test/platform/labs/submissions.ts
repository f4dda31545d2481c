import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from 'vitest';
import { root } from '../../cli/binary.js';
import { library } from '../built.js';
import type { StudentBug } from './student-bugs.js';

export const isLong = process.env.MODE === 'labs';
/** The options of the suites that grade many submissions. */
export const suiteOptions = isLong ? { concurrent: true, timeout: 3_600_000 } : {};

// `temporaryDirectory` cannot tell concurrent tests apart.
const folders = mkdtempSync(join(tmpdir(), 'splitbrain-labs-'));
afterAll(() => rmSync(folders, { recursive: true, force: true }));

export async function gradeOf(folder: string, options: Parameters<typeof library.grade>[1] = {}) {
  const submission = (await library.grade(folder, options)).submissions[0]!;
  expect(submission.error).toBeNull();
  const failures = submission.stages.flatMap(({ scenarios }) => scenarios).filter(({ reason }) => reason !== null);
  return { ...submission, failures: failures.map(({ name, seed, reason }) => `${name}, seed ${seed}: ${reason}`) };
}

export function skeleton(lab: string, language?: string): string {
  return library.createLab(lab, { language, output: join(mkdtempSync(join(folders, 'each-')), 'student') }).directory;
}

function sourcesOf(lab: string, language?: string): Readonly<Record<string, string>> {
  const directory = join('test/platform/labs/solutions', language === undefined ? lab : `${lab}-${language}`);
  return Object.fromEntries(readdirSync(join(root, directory)).map((file) => [file, join(directory, file)]));
}

/** A student's folder with the reference solution. Each edit must apply to exactly one place. */
export function solution(lab: string, edits: StudentBug['edits'] = [], language?: string): string {
  const folder = skeleton(lab, language);
  const files = new Map(
    Object.entries(sourcesOf(lab, language)).map(([file, source]) => [file, readFileSync(join(root, source), 'utf8')]),
  );
  for (const [from, to] of edits) {
    const places = [...files].flatMap(([file, text]) => text.split(from).slice(1).fill(file));
    if (places.length !== 1) throw new Error(`'${from}' occurs ${places.length} times in the solution of ${lab}`);
    files.set(places[0]!, files.get(places[0]!)!.replace(from, to));
  }
  for (const [file, text] of files) writeFileSync(join(folder, file), text);
  return folder;
}
