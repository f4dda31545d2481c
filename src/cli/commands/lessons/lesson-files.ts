import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { nearest } from '../../../core/base/text/nearest.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { customProtocolPath } from '../../../core/scenario/load.ts';
import { expand } from '../../../io/files.ts';
import { packageRoot } from '../../../io/package-root.ts';
import { readText } from '../../../io/text-file.ts';
import type { Lesson } from '../../../tools/lessons/lesson.ts';
import { type LessonError, readLesson } from '../../../tools/lessons/read-lesson.ts';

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

/**
 * Resolves a lesson name, a file or a folder. `lessons` and paths in `scenarios` also name the bundled folders.
 *
 * @param wanted the files to take from a folder. Its README is never taken.
 */
export function filesOf(given: string, wanted = /\.md$/i): readonly string[] {
  const bundled = join(packageRoot(), given);
  const isBundled = /^(lessons|scenarios)\b/.test(given) && !existsSync(given) && existsSync(bundled);
  const path = isBundled ? bundled : lessonFile(given);
  if (!statSync(path).isDirectory()) return [path];
  const found = expand(path, wanted);
  if (found instanceof UsageError) throw found;
  const files = found.filter((file) => !/^readme\.md$/i.test(basename(file)));
  if (files.length === 0) throw new UsageError(`There is nothing to include in the folder ${given}.`);
  return files;
}

/**
 * Returns the protocol file that a lesson's scenarios use, or undefined if they use only built-in protocols.
 *
 * @throws UsageError if it cannot be loaded, or if there are several
 */
export async function protocolOf(lesson: Lesson, file: string) {
  const texts = [...lesson.runs, ...lesson.steps.flatMap(({ exercise }) => exercise ?? [])].map(({ text }) => text);
  const own = texts.filter((text) => customProtocolPath({ text }) !== null);
  const paths = [...new Set(own.map((text) => customProtocolPath({ text })!))];
  if (paths.length > 1)
    throw new UsageError(`${file}: a lesson can use only one protocol file, not ${paths.join(' and ')}.`);
  if (paths.length === 0) return undefined;
  const { loadProtocol } = await import('../../../operations/load/load-protocol.ts');
  const definition = await loadProtocol(paths[0]!, file);
  if (definition.asyncPrograms !== undefined) throw new UsageError(`${file}: a lesson cannot use an async program.`);
  return { definition, source: { file, text: own[0]! } };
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
