import { createInterface } from 'node:readline';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Painter } from '../../../report/painter.ts';
import { paragraph, plural, wrap } from '../../../report/terminal/text.ts';
import type { Block } from '../../../tools/lessons/blocks.ts';
import { examine } from '../../../tools/lessons/examine.ts';
import {
  type Exercise,
  type Lesson,
  type Option,
  type Puzzle,
  type Step,
  solved,
} from '../../../tools/lessons/lesson.ts';
import { blockLines, terminalText } from '../../../tools/lessons/lesson-text.ts';
import { attemptOf, scenarioOfPuzzle, withMessageNamed } from '../../../tools/lessons/puzzle.ts';
import { effectLines, helpLines, positionLines } from '../../../tools/lessons/puzzle-text.ts';
import { RunText } from '../../../tools/lessons/run-text.ts';
import { InvalidScenario, scenarioOf } from '../../../tools/lessons/witness.ts';
import { columnsOf, print } from '../../output/terminal.ts';

interface LessonOrigin {
  /** The protocol that the lesson's scenarios load from a file. */
  readonly custom: ProtocolDefinition | undefined;
  /** A bundled lesson states its settings in sentences. A teacher's own text may refer to its YAML, so that is shown. */
  readonly isBundled: boolean;
}

/** Runs a lesson in the terminal. Each step shows a state, asks a question, and explains what the run did. */
export async function takeLesson(lesson: Lesson, painter: Painter, origin: LessonOrigin): Promise<void> {
  using reader = createInterface({ input: process.stdin });
  const columns = Math.min(80, columnsOf(process.stdout));
  await new Teacher(lesson, painter, columns, reader[Symbol.asyncIterator](), origin).teach();
}

/** Thrown when the student types `q` or the input ends. */
class Gone extends Error {}

class Teacher {
  private readonly lesson: Lesson;
  private readonly painter: Painter;
  private readonly columns: number;
  private readonly typed: AsyncIterator<string>;
  private readonly custom: ProtocolDefinition | undefined;
  private readonly isBundled: boolean;
  private readonly runs = new Map<number, RunText>();

  constructor(
    lesson: Lesson,
    painter: Painter,
    columns: number,
    typed: AsyncIterator<string>,
    { custom, isBundled }: LessonOrigin,
  ) {
    this.custom = custom;
    this.isBundled = isBundled;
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
    const change = run === null || exercise !== null ? null : this.lesson.runs[run]!.change;
    if (change !== null && !this.isBundled) this.list(['The same run, with:', ...change.split('\n')]);
    if (question !== null) this.list(this.runOf(run!).stateAt(before));
    if (question !== null && step.showsTimelines) this.list(this.runOf(run!).operationsAt(before));
    this.say(before);
    if (question !== null) await this.question(step, question);
    if (exercise !== null) await this.exercise(exercise);
    if (puzzle !== null) await this.puzzle(puzzle, this.lesson.runs[run!]!.text);
    this.say(after);
  }

  private say(blocks: readonly Block[]): void {
    this.list(blockLines(blocks, this.columns - 2, this.painter));
  }

  private wrapped(text: string): readonly string[] {
    return paragraph(text, this.columns - 2, 0).split('\n');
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
    const { good, bad } = this.painter;
    const isRight = choice - 1 === right;
    const verdict = isRight ? '✔ Correct' : `✖ You chose ${choice}. The correct answer is ${right + 1}`;
    const lines = wrap(`${verdict}: ${terminalText(options[right]!.parts)}`, this.columns - 2);
    this.list(lines.map((line) => (isRight ? good(line) : bad(line))));
    this.say(options[choice - 1]!.feedback);
    const run = this.runOf(step.run!);
    this.list(run.eventsIn(step.after));
    this.list(run.changedLogs(step.after));
  }

  private runOf(index: number): RunText {
    const { text, moments } = this.lesson.runs[index]!;
    return this.runs.getOrInsertComputed(
      index,
      () => new RunText(scenarioOf(text, this.custom), moments, this.columns - 2),
    );
  }

  private async puzzle(puzzle: Puzzle, text: string): Promise<void> {
    const { good, bad } = this.painter;
    const scenario = scenarioOfPuzzle(puzzle, text, this.custom);
    const { verb, target } = puzzle.goal;
    const task = `${verb === 'reach' ? 'Reach' : 'Violate the property'} ${target}. Type a command, or one of: help, hint, undo, ? (show a solution), q (quit).`;
    let commands: readonly string[] = [];
    let attempt = attemptOf(scenario, puzzle, commands);
    this.list([...this.wrapped(task), '', ...positionLines(scenario, attempt, this.columns - 2)]);
    while (!attempt.isSolved) {
      const typed = withMessageNamed(await this.ask('  > '), attempt.position);
      if (typed === 'hint') this.list(this.wrapped(puzzle.hint));
      if (typed === 'help') this.list(helpLines());
      if (['', 'hint', 'help'].includes(typed)) continue;
      if (typed === '?')
        this.list(['A solution, from the start:', ...puzzle.solution.map((command) => `  ${command}`)]);
      const wanted = typed === '?' ? puzzle.solution : typed === 'undo' ? commands.slice(0, -1) : [...commands, typed];
      const next = attemptOf(scenario, puzzle, wanted);
      if (next.refusal !== null) {
        this.list(this.wrapped(next.refusal.reason).map(bad));
        continue;
      }
      if (next.isSolved && typed !== '?') this.list([good(`✔ Solved in ${plural(wanted.length, 'command')}.`)]);
      if (typed !== '?' && typed !== 'undo') this.list(effectLines(scenario, attempt, next, this.columns - 2));
      const known = new Set(attempt.violations.map(({ property }) => property));
      const endsWithViolation = next.isSolved && verb === 'violate';
      const violations = next.violations.filter(({ property }) =>
        endsWithViolation ? property === target : !known.has(property),
      );
      [commands, attempt] = [wanted, next];
      this.list(
        violations.flatMap(({ property, message }) => this.wrapped(`The property ${property} is violated: ${message}`)),
      );
      if (!attempt.isSolved) this.list(positionLines(scenario, attempt, this.columns - 2));
    }
  }

  private async exercise(exercise: Exercise): Promise<void> {
    const [answer] = exercise.answers;
    const name = exercise.head.trim();
    const task = `The setting is now "${name} ${exercise.value}". Type a new value, or one of: show (the whole scenario), ? (show a solution), q (quit).`;
    if (!this.isBundled) this.list(exercise.text.split('\n'));
    this.list(this.wrapped(task));
    for (;;) {
      const value = await this.ask(`  ${name} `);
      if (value === '') continue;
      print('');
      if (value === 'show') {
        this.list(exercise.text.split('\n'));
      } else if (value === '?') {
        this.list([
          answer === undefined ? 'This lesson does not include a solution.' : `A solution is ${name} ${answer}`,
        ]);
        if (answer !== undefined) return;
      } else if (this.tryAnswer(solved(exercise, value))) {
        return;
      }
    }
  }

  /** Prints the verdict on the student's scenario, and returns true if it solves the exercise. */
  private tryAnswer(text: string): boolean {
    const { good, bad } = this.painter;
    try {
      const { isSolved, feedback } = examine({ text }, this.custom);
      this.list([isSolved ? good('✔ Solved') : bad('✖ Not yet'), ...this.wrapped(feedback)]);
      return isSolved;
    } catch (error) {
      const reason = error instanceof InvalidScenario ? error.firstError : (error as Error).message;
      this.list([bad('✖ That value cannot be used here'), ...this.wrapped(reason)]);
      return false;
    }
  }
}
