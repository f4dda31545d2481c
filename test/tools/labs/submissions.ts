import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { library } from '../../api/built.ts';
import { root } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import type { StudentBug } from './student-bugs.ts';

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

/** A copy of a bundled lab in which, at the small size, the searches are short. */
export function sizedLab(lab: string, steps = 2000): string {
  const copy = join(mkdtempSync(join(folders, 'each-')), lab);
  cpSync(join(root, 'labs', lab), copy, { recursive: true });
  const manifest = readFileSync(join(copy, 'lab.yaml'), 'utf8');
  writeFileSync(join(copy, 'lab.yaml'), sized(manifest.replace(/: \d{5,}/g, `: ${steps}`), manifest));
  return copy;
}

/** A copy of a lab that has only the named scenarios, with their points and searches. */
export function partOfLab(directory: string, scenarios: readonly string[]): string {
  const copy = join(mkdtempSync(join(folders, 'each-')), basename(directory));
  cpSync(directory, copy, { recursive: true });
  const manifest = parse(readFileSync(join(copy, 'lab.yaml'), 'utf8'));
  const isKept = (scenario: string) => scenarios.includes(scenario);
  const kept = (byScenario: object) => Object.fromEntries(Object.entries(byScenario).filter(([name]) => isKept(name)));
  const stages = Object.entries<object>(manifest.stages)
    .filter(([, points]) => Object.keys(points).some(isKept))
    .map(([stage, points]) => [stage, kept(points)]);
  const part = {
    ...manifest,
    stages: Object.fromEntries(stages),
    required: manifest.required.filter(isKept),
    search: kept(manifest.search),
  };
  writeFileSync(join(copy, 'lab.yaml'), stringify(part));
  return copy;
}

/**
 * A student's folder with a reference solution. Each edit must apply to exactly one place.
 *
 * @param kind a language other than JavaScript, or `alternative` for a second design
 */
export function solution(lab: string, edits: StudentBug['edits'] = [], kind?: string): string {
  const folder = skeleton(lab, kind === 'alternative' ? undefined : kind);
  const directory = join(root, 'test/tools/labs/solutions', kind === undefined ? lab : `${lab}-${kind}`);
  const files = new Map(readdirSync(directory).map((file) => [file, readFileSync(join(directory, file), 'utf8')]));
  for (const [from, to] of edits) {
    const places = [...files].flatMap(([file, text]) => text.split(from).slice(1).fill(file));
    if (places.length !== 1) throw new Error(`'${from}' occurs ${places.length} times in the solution of ${lab}`);
    files.set(places[0]!, files.get(places[0]!)!.replace(from, to));
  }
  for (const [file, text] of files) writeFileSync(join(folder, file), text);
  return folder;
}
