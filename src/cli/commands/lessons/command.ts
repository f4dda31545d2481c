import { UsageError } from '../../../core/options/usage-error.ts';
import { playerPage } from '../../../operations/load/player.ts';
import { pageOf } from '../../../report/page/opening.ts';
import { paragraph, plural } from '../../../report/terminal/text.ts';
import { checkLesson } from '../../../tools/lessons/check-lesson.ts';
import { abstractOf } from '../../../tools/lessons/lesson.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { checkWritable, STANDARD_OUTPUT, writeOutput } from '../../output/outputs.ts';
import { createPainter } from '../../output/painter.ts';
import { columnsOf, print, warn } from '../../output/terminal.ts';
import { withImages } from './embed-images.ts';
import { filesOf, lessonFiles, lessonIn, protocolOf, readLessonFile } from './lesson-files.ts';
import { lessonsForPage } from './lessons-for-page.ts';
import { takeLesson } from './take-lesson.ts';

interface LearnOptions {
  readonly html?: true;
  readonly site?: string;
  readonly title?: string;
  readonly output?: string;
  readonly open?: true;
  readonly color?: boolean;
}

const chosenFiles = (names: readonly string[]) =>
  names.length === 0 ? lessonFiles() : [...new Set(names.flatMap((name) => filesOf(name)))];

/** `splitbrain learn`: lists the lessons, runs one in the terminal, or writes them as an HTML page or a site. */
export async function learnCommand(names: readonly string[], options: LearnOptions): Promise<ExitCode> {
  if (options.title?.trim() === '') throw new UsageError('--title is empty.', 'Pass a title, or omit the option.');
  if (options.site !== undefined) return writeCourse(options.site, names, options);
  if (options.html || options.output !== undefined || options.open) return writePage(names, options);
  if (options.title !== undefined)
    throw new UsageError('--title applies only to pages.', 'Add --site DIRECTORY or --html.');
  const painter = await createPainter(options.color);
  if (names.length > 0) {
    const [file, ...others] = names.flatMap((name) => filesOf(name));
    if (others.length > 0) throw new UsageError('The terminal shows one lesson at a time.', 'Name one, or add --open.');
    const lesson = lessonIn(file!);
    const custom = (await protocolOf(lesson, file!))?.definition;
    await takeLesson(lesson, painter, { custom, isBundled: lessonFiles().includes(file!) });
    return exitCode.pass;
  }
  const lessons = lessonFiles().map(lessonIn);
  const width = Math.max(...lessons.map((lesson) => lesson.name.length)) + 2;
  const columns = Math.min(100, columnsOf(process.stdout));
  for (const lesson of lessons) {
    print(`${painter.bold(lesson.name.padEnd(width))}${paragraph(abstractOf(lesson), columns, width).trimStart()}`);
  }
  print(`\nStart in the terminal: splitbrain learn ${lessons[0]!.name}\nIn a browser: splitbrain learn --open`);
  return exitCode.pass;
}

async function writeCourse(directory: string, names: readonly string[], options: LearnOptions): Promise<ExitCode> {
  if (options.html || options.output !== undefined)
    throw new UsageError('--site writes a folder, so it cannot be combined with --html or -o.');
  const { lessons, scenarios, index } = await (await import('./site/write-site.ts')).writeSite(
    directory,
    names,
    warn,
    options.title,
  );
  print(`Wrote a site with ${plural(lessons, 'lesson')} and ${plural(scenarios, 'scenario')}.`);
  print(`Put ${directory} on any web server, or open ${index}.`);
  if (options.open) await (await import('../../output/open-file.ts')).openFile(index);
  return exitCode.pass;
}

async function writePage(names: readonly string[], { output, open, title }: LearnOptions): Promise<ExitCode> {
  const lessons = await lessonsForPage(chosenFiles(names), warn);
  const file = output ?? `${lessons.length === 1 ? lessons[0]!.name : 'lessons'}.html`;
  if (open && file === STANDARD_OUTPUT) {
    throw new UsageError('--open needs a file to open.', 'Pass -o FILE, or omit -o.');
  }
  checkWritable([file]);
  await writeOutput(file, [pageOf(playerPage(), { lessons, title })]);
  if (file !== STANDARD_OUTPUT) print(`Wrote ${file}. Open it in a browser. The file is self-contained.`);
  if (open) await (await import('../../output/open-file.ts')).openFile(file);
  return exitCode.pass;
}

/** `splitbrain learn check`: verifies every claim in a lesson against its simulated run. */
export async function checkCommand(names: readonly string[], options: { readonly color?: boolean }): Promise<ExitCode> {
  const painter = await createPainter(options.color);
  let wrong = 0;
  for (const file of chosenFiles(names)) {
    const { lesson, mistakes } = readLessonFile(file);
    withImages(lesson, file, warn);
    const findings =
      mistakes.length > 0
        ? mistakes.map((each) => ({ ...each, holds: false }))
        : checkLesson(lesson, file, (await protocolOf(lesson, file))?.definition);
    const failed = findings.filter(({ holds }) => !holds);
    wrong += failed.length;
    for (const { holds, line, text } of names.length === 0 ? failed : findings) {
      print(`${holds ? painter.good('✔') : painter.bad('✖')} ${painter.dim(`${file}:${line}`)}  ${text}`);
    }
    print(
      failed.length === 0
        ? `${painter.good('✔')} ${lesson.name}: ${findings.length} claims hold`
        : `${painter.bad('✖')} ${lesson.name}: ${failed.length} of ${findings.length} claims do not hold`,
    );
  }
  if (wrong > 0) warn(plural(wrong, 'problem found.', 'problems found.'));
  return wrong === 0 ? exitCode.pass : exitCode.fail;
}
