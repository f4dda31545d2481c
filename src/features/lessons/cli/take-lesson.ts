import { createInterface } from 'node:readline';
import { columnsOf, print } from '../../../cli-kit/terminal.js';
import type { ProtocolDefinition } from '../../../protocols/kit/definition.js';
import type { Painter } from '../../../report/painter.js';
import { cut, hang, paragraph, wrap } from '../../../report/terminal/text.js';
import { COMMANDS } from '../../../scenario/text/step-syntax.js';
import { instant } from '../../../text/quantities.js';
import { type Block, momentsIn } from '../blocks.js';
import { examine } from '../examine.js';
import { type Exercise, type Lesson, type Option, type Puzzle, type Step, solved } from '../lesson.js';
import { blockLines, terminalText } from '../lesson-text.js';
import { attemptOf, positionLines, scenarioOfPuzzle, withMessageNamed } from '../puzzle.js';
import { type Line, type RunSummary, saysSo, scenarioOf, summaryOf, timesOf } from '../witness.js';

/** Runs a lesson in the terminal. Each step asks a question, shows what the run did, and explains it. */
export async function takeLesson(lesson: Lesson, painter: Painter, custom?: ProtocolDefinition): Promise<void> {
  const reader = createInterface({ input: process.stdin });
  try {
    const columns = Math.min(80, columnsOf(process.stdout));
    await new Teacher(lesson, painter, columns, reader[Symbol.asyncIterator](), custom).teach();
  } finally {
    reader.close();
  }
}

/** Thrown when the student types `q` or the input ends. */
class Gone extends Error {}

class Teacher {
  private readonly lesson: Lesson;
  private readonly painter: Painter;
  private readonly columns: number;
  private readonly typed: AsyncIterator<string>;
  private readonly custom: ProtocolDefinition | undefined;
  private readonly runs = new Map<number, RunSummary & { readonly times: readonly (number | null)[] }>();

  constructor(
    lesson: Lesson,
    painter: Painter,
    columns: number,
    typed: AsyncIterator<string>,
    custom?: ProtocolDefinition,
  ) {
    this.custom = custom;
    this.lesson = lesson;
    this.painter = painter;
    this.columns = columns;
    this.typed = typed;
  }

  async teach(): Promise<void> {
    const { title, introduction, steps } = this.lesson;
    let number = 0;
    print(`\n${this.painter.bold(title)}\n\n`);
    this.say(introduction);
    try {
      for (const step of steps) await this.step(step, ++number);
    } catch (error) {
      if (!(error instanceof Gone)) throw error;
      print(`\n\n  You stopped at step ${number} of ${steps.length}.`);
    }
  }

  private async step(step: Step, number: number): Promise<void> {
    const { title, before, question, exercise, puzzle, after, run } = step;
    print(`${this.painter.accent(`${number}/${this.lesson.steps.length}`)}  ${this.painter.bold(title)}\n\n`);
    const change = run === null ? null : this.lesson.runs[run]!.change;
    if (change !== null && exercise === null)
      print(`${this.painter.dim(`  The same run, with  ${change.split('\n').join('\n                      ')}`)}\n\n`);
    this.say(before);
    if (question !== null) await this.question(step, question);
    if (exercise !== null) await this.exercise(exercise);
    if (puzzle !== null) await this.puzzle(puzzle, this.lesson.runs[run!]!.text);
    this.say(after);
  }

  private say(blocks: readonly Block[]): void {
    this.list(blockLines(blocks, this.columns - 2, this.painter));
  }

  private list(lines: readonly string[]): void {
    if (lines.length > 0) print(`${lines.map((line) => line && `  ${line}`).join('\n')}\n\n`);
  }

  private async ask(prompt: string): Promise<string> {
    process.stdout.write(prompt);
    const { value, done } = await this.typed.next();
    if (done) throw new Gone();
    // The terminal does not echo redirected input.
    if (!process.stdin.isTTY) print(value);
    const answer = value.trim();
    if (answer === 'q') throw new Gone();
    return answer;
  }

  private async question(step: Step, options: readonly Option[]): Promise<void> {
    print(`${options.map(({ parts }, index) => `    ${index + 1}  ${terminalText(parts)}`).join('\n')}\n\n`);
    let choice = Number.NaN;
    while (options[choice - 1] === undefined)
      choice = Number(await this.ask(`  Your answer (1 to ${options.length}, or q to quit): `));
    const right = options.findIndex(({ isRight }) => isRight);
    print('');
    this.show(step);
    const { good, bad } = this.painter;
    const verdict =
      choice - 1 === right ? good('✔ Correct') : `${bad(`✖ You chose ${choice}.`)} The correct answer is ${right + 1}`;
    print(`  ${verdict}: ${terminalText(options[right]!.parts)}\n\n`);
    this.say(options[choice - 1]!.feedback);
  }

  /** Prints the events between the question and the end of the explanation. */
  private show({ run, before, after }: Step): void {
    const { lines, times, logsAt } = this.runOf(run!);
    const [from = 0] = momentsIn(before)
      .map(({ index }) => times[index] ?? 0)
      .slice(-1);
    const [until = from] = momentsIn(after)
      .map(({ index }) => times[index] ?? 0)
      .slice(-1);
    const highlighted = momentsIn(after);
    const rows = lines
      .filter(({ timeUs }) => timeUs > from && timeUs <= until)
      .map((line) => {
        const isHighlighted = highlighted.some(
          ({ says, index }) => line === lines.find(({ timeUs, text }) => timeUs === times[index] && saysSo(text, says)),
        );
        return { ...line, isHighlighted, more: 0 };
      })
      .filter(
        ({ isHighlighted, isCaption, isReason, text }) =>
          isHighlighted || isReason || (!isCaption && !ROUTINE.test(text)),
      )
      .map((row) => ({ ...row, text: row.shown }));
    for (const { timeUs, text, isHighlighted, more } of drawnTogether(rows)) {
      const time = `${instant(timeUs)}  `;
      const note = more === 0 ? '' : `  (and ${more} more)`;
      const room = this.columns - 4 - time.length - note.length;
      const shown =
        hang(
          time,
          wrap(text, room).map((line) => cut(line, room)),
        ).join('\n    ') + note;
      print(`  ${isHighlighted ? `▸ ${this.painter.bold(shown)}` : `  ${this.painter.dim(shown)}`}`);
    }
    print('');
    const logs = logsAt(until, this.columns - 2);
    if (logs.length > 0) this.list(logs);
  }

  private runOf(index: number) {
    const known = this.runs.get(index);
    if (known !== undefined) return known;
    const { text, moments } = this.lesson.runs[index]!;
    const summary = summaryOf(scenarioOf(text, this.custom));
    const run = { ...summary, times: timesOf(summary.lines, moments) };
    this.runs.set(index, run);
    return run;
  }

  private async puzzle(puzzle: Puzzle, text: string): Promise<void> {
    const { good, bad, dim } = this.painter;
    const scenario = scenarioOfPuzzle(puzzle, text, this.custom);
    const { verb, target } = puzzle.goal;
    const wrapped = (words: string) => paragraph(words, this.columns - 2, 0).split('\n');
    const task = `${verb === 'reach' ? 'Reach' : 'Violate'} ${target}. Type a command, or one of: help, hint, undo, ? (show a solution), q (quit).`;
    let commands: readonly string[] = [];
    let attempt = attemptOf(scenario, puzzle, commands);
    this.list([...wrapped(task), '', ...positionLines(attempt.position, this.columns - 2)]);
    while (!attempt.isSolved) {
      const typed = withMessageNamed(await this.ask('  > '), attempt.position);
      if (typed === 'hint') this.list(wrapped(puzzle.hint));
      if (typed === 'help') this.list(Object.entries(COMMANDS).map((command) => command.join(' ')));
      if (['', 'hint', 'help'].includes(typed)) continue;
      if (typed === '?')
        this.list(['A solution, from the start:', ...puzzle.solution.map((command) => `  ${command}`)]);
      const wanted = typed === '?' ? puzzle.solution : typed === 'undo' ? commands.slice(0, -1) : [...commands, typed];
      const next = attemptOf(scenario, puzzle, wanted);
      if (next.refusal !== null) {
        this.list(wrapped(next.refusal.reason).map(bad));
        continue;
      }
      const events = typed === '?' ? [] : next.events.slice(attempt.events.length).slice(-12);
      this.list(events.flatMap(wrapped).map((line) => dim(cut(line, this.columns - 2))));
      [commands, attempt] = [wanted, next];
      this.list(attempt.violations.flatMap(({ property, message }) => wrapped(`✖ ${property}: ${message}`)));
      this.list(
        attempt.isSolved
          ? [good(`✔ Solved in ${commands.length} commands.`)]
          : positionLines(attempt.position, this.columns - 2),
      );
    }
  }

  private async exercise(exercise: Exercise): Promise<void> {
    const { good, bad } = this.painter;
    const { head, value: given, answers } = exercise;
    const [answer = null] = answers;
    const name = head.trim();
    const task = `Enter a value to replace ${given} so that the scenario passes. Type ? to see a solution, or q to quit.`;
    print(`${exercise.text.replace(/^/gm, '    ')}\n\n${paragraph(task, this.columns, 2)}\n\n`);
    for (;;) {
      const value = await this.ask(`  ${name} `);
      if (value === '') continue;
      if (value === '?') {
        print(
          answer === null
            ? '\n  This lesson does not include a solution.\n\n'
            : `\n  This passes: ${name} ${answer}\n\n`,
        );
        if (answer === null) continue;
        return;
      }
      try {
        const { isSolved, seeds, reasons } = examine(solved(exercise, value), this.custom);
        if (isSolved) {
          print(`\n  ${good('✔ It passes')}, with ${seeds === 1 ? 'its seed' : `all ${seeds} seeds`}.\n\n`);
          return;
        }
        print(
          `\n  ${bad('✖ Not yet')}\n${reasons
            .slice(0, 2)
            .map((each) => paragraph(each, this.columns, 4))
            .join('\n')}\n\n`,
        );
      } catch (error) {
        print(`\n${(error as Error).message}\n\n`);
      }
    }
  }
}

/** Matches routine events, and events that report what happened to a single message. */
const ROUTINE =
  /reaches|answered|completed|locked|accessed|appends|writes| succeeds|committed|^c\d+ | from \S+ to \S+ /;

interface Row extends Line {
  /** True if the lesson's explanation refers to this timeline row. */
  readonly isHighlighted: boolean;
  /** The number of similar timeline rows that were merged into this row. */
  more: number;
}

/**
 * Merges timeline rows that differ only in node names and numbers. Rows on opposite sides of a highlighted row are
 * never merged.
 */
function drawnTogether(rows: readonly Row[]): readonly Row[] {
  const drawn: Row[] = [];
  const alike = new Map<string, Row>();
  for (const row of rows) {
    const shape = row.text.replace(/^\S+ /, '').replace(/\b\d+\b/g, '#');
    const first = alike.get(shape);
    if (row.isHighlighted) alike.clear();
    else if (first !== undefined) {
      first.more++;
      continue;
    } else alike.set(shape, row);
    drawn.push(row);
  }
  return drawn;
}
