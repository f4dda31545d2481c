import { existsSync, readdirSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import type { Lesson } from '../../lessons/lesson.js';
import { type LessonError, readLesson } from '../../lessons/read-lesson.js';
import { nearest } from '../../options/nearest.js';
import { UsageError } from '../../options/usage-error.js';
import { packageRoot } from '../../platform/files/package-root.js';
import { readText } from '../../platform/files/text-file.js';

/** Returns the bundled lessons in order. Their file names start with a number. */
export function lessonFiles(): readonly string[] {
  const directory = join(packageRoot(), 'lessons');
  const names = readdirSync(directory).filter((name) => /^\d+-.*\.md$/.test(name));
  const near = relative(process.cwd(), directory);
  return names.sort().map((name) => join(near.startsWith('..') ? directory : near, name));
}

/** Derives a lesson's name from its file name: `03-why-a-majority.md` becomes `why-a-majority`. */
const nameOf = (file: string) => basename(file).replace(/^\d+-|\.md$/gi, '');

/** Resolves the name of a bundled lesson or the path of a lesson file. */
export function lessonFile(name: string): string {
  const files = lessonFiles();
  const known = files.find((file) => nameOf(file) === name || basename(file) === name);
  if (known !== undefined) return known;
  if (existsSync(name)) return name;
  const meant = nearest(name, files.map(nameOf));
  throw new UsageError(
    /[/\\.]/.test(name) ? `File not found: ${name}.` : `Unknown lesson '${name}'.`,
    meant === null ? 'See all lessons: splitbrain learn' : `Did you mean '${meant}'?`,
  );
}

export function readLessonFile(file: string): { readonly lesson: Lesson; readonly mistakes: readonly LessonError[] } {
  return readLesson(nameOf(file), readText(file));
}

/** @throws UsageError if the lesson is invalid */
export function lessonIn(file: string): Lesson {
  const { lesson, mistakes } = readLessonFile(file);
  if (mistakes.length === 0) return lesson;
  throw new UsageError(
    mistakes
      .slice(0, 5)
      .map(({ line, text }) => `${file}:${line}: ${text}`)
      .join('\n'),
    `To list all problems, run: splitbrain learn check ${file}`,
  );
}
