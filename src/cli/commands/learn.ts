import { checkLesson } from '../../lessons/check-lesson.js';
import { abstractOf, withoutAnswers } from '../../lessons/lesson.js';
import { UsageError } from '../../options/usage-error.js';
import { playerPage } from '../../platform/load/player.js';
import { pageOf } from '../../report/page/opening.js';
import { paragraph } from '../../report/terminal/text.js';
import { type ExitCode, exitCode } from '../exit-code.js';
import { withImages } from '../lessons/embed-images.js';
import { lessonFile, lessonFiles, lessonIn, readLessonFile } from '../lessons/lesson-files.js';
import { takeLesson } from '../lessons/take-lesson.js';
import { checkWritable, STANDARD_OUTPUT, writeOutput } from '../outputs.js';
import { createPainter } from '../terminal/painter.js';
import { columnsOf, print, warn } from '../terminal/terminal.js';

interface LearnOptions {
  readonly html?: true;
  readonly output?: string;
  readonly open?: true;
  readonly color?: boolean;
}

/** `splitbrain learn`: lists the lessons, runs one in the terminal, or writes them as an HTML page. */
export async function learnCommand(name: string | null, options: LearnOptions): Promise<ExitCode> {
  if (options.html || options.output !== undefined || options.open) return writePage(name, options);
  const painter = await createPainter(options.color);
  if (name !== null) {
    await takeLesson(lessonIn(lessonFile(name)), painter);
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

async function writePage(name: string | null, { output, open }: LearnOptions): Promise<ExitCode> {
  const lessons = (name === null ? lessonFiles() : [lessonFile(name)]).map((path) =>
    withImages(lessonIn(path), path, warn),
  );
  const file = output ?? `${name === null ? 'lessons' : lessons[0]!.name}.html`;
  if (open && file === STANDARD_OUTPUT) {
    throw new UsageError('--open needs a file to open.', 'Pass -o FILE, or omit -o.');
  }
  checkWritable([file]);
  await writeOutput(file, [pageOf(playerPage(), { lessons: lessons.map(withoutAnswers) })]);
  if (file !== STANDARD_OUTPUT) print(`Wrote ${file}. Open it in a browser. The file is self-contained.`);
  if (open) await (await import('../open-file.js')).openFile(file);
  return exitCode.pass;
}

/** `splitbrain learn check`: verifies every claim in a lesson against its simulated run. */
export async function checkCommand(names: readonly string[], options: { readonly color?: boolean }): Promise<ExitCode> {
  const painter = await createPainter(options.color);
  let wrong = 0;
  for (const file of names.length === 0 ? lessonFiles() : names.map(lessonFile)) {
    const { lesson, mistakes } = readLessonFile(file);
    withImages(lesson, file, warn);
    const findings =
      mistakes.length > 0 ? mistakes.map((each) => ({ ...each, holds: false })) : checkLesson(lesson, file);
    const failed = findings.filter(({ holds }) => !holds);
    wrong += failed.length;
    for (const { holds, line, text } of names.length === 0 ? failed : findings) {
      print(`${holds ? painter.good('✔') : painter.bad('✖')} ${painter.dim(`${file}:${line}`)}  ${text}`);
    }
    print(
      failed.length === 0
        ? `${painter.good('✔')} ${lesson.name}: ${findings.length} claims hold`
        : `${painter.bad('✖')} ${lesson.name}: ${failed.length} of ${findings.length} do not hold`,
    );
  }
  if (wrong > 0) warn(wrong === 1 ? '1 problem found.' : `${wrong} problems found.`);
  return wrong === 0 ? exitCode.pass : exitCode.fail;
}
