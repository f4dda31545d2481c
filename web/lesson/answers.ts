import { leavesIn, textOf } from '../../src/tools/lessons/blocks.ts';
import type { Lesson, Step } from '../../src/tools/lessons/lesson.ts';
import { keyOf, load, loadInTab, remove, save, saveInTab } from '../storage.ts';

/** The student's answer to each step: a chosen option, or the solution of an exercise or a puzzle. */
export type Answers = Readonly<Record<number, number | string>>;

const keys = new Map<Step, string>();

/** The key covers all that the step asks, so a step that was changed is open again, and one that was moved is not. */
function answerKey({ name, runs, protocol }: Lesson, step: Step): string {
  const { before, run, question, exercise, puzzle } = step;
  return keys.getOrInsertComputed(step, () =>
    keyOf('splitbrain-answer', [
      name,
      leavesIn(before).map(({ text }) => text),
      question?.map(({ parts }) => textOf(parts)),
      exercise === null ? runs[run ?? -1]?.text : [exercise.text, exercise.open],
      puzzle && [puzzle.goal, puzzle.setup],
      protocol,
    ]),
  );
}

const attemptKey = (lesson: Lesson, step: Step) => `${answerKey(lesson, step)} attempt`;

export function answersTo(lesson: Lesson): Answers {
  const entries = lesson.steps.map((step, index) => [index, load(answerKey(lesson, step))]);
  return Object.fromEntries(entries.filter(([, answer]) => answer !== null));
}

export function storeAnswer(lesson: Lesson, step: Step, answer: number | string): void {
  save(answerKey(lesson, step), answer);
}

/**
 * An attempt is the value of an exercise or the commands of a puzzle, whether or not they solve it. Each tab keeps its
 * own, and a new tab begins with the latest. Starting the lesson again in any tab removes the latest, and so hides all.
 */
export function storedAttempt(lesson: Lesson, step: Step): string | null {
  const key = attemptKey(lesson, step);
  const latest = load(key);
  const attempt = latest === null ? null : (loadInTab(key) ?? latest);
  return typeof attempt === 'string' ? attempt : null;
}

export function storeAttempt(lesson: Lesson, step: Step, attempt: string): void {
  saveInTab(attemptKey(lesson, step), attempt);
  save(attemptKey(lesson, step), attempt);
}

export function forgetLesson(lesson: Lesson): void {
  for (const step of lesson.steps) {
    remove(answerKey(lesson, step));
    remove(attemptKey(lesson, step));
    saveInTab(attemptKey(lesson, step), null);
  }
}
