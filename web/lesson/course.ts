import { batch, signal } from '@preact/signals';
import { momentsIn } from '../../src/tools/lessons/blocks.ts';
import { type Exercise, type Lesson, overridesOf, type Step, solved } from '../../src/tools/lessons/lesson.ts';
import type { Animation } from '../animation.ts';
import { beginPuzzle, forgetBranch } from '../branch/branch.ts';
import { forgetStoredSteps } from '../branch/steps.ts';
import { orderOf } from '../player/order.ts';
import { arrive, forgetDestination, hasDestination, playTo, prefersStillness } from '../player/playback.ts';
import { runFor, stop } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import { type Answers, answersTo, forgetLesson, storeAnswer, storeAttempt, storedAttempt } from './answers.ts';

/** The current lesson and step. */
export const lesson = signal<Lesson | null>(null);
export const at = signal(0);

/** The answers to this lesson, as they were stored when the step opened. */
export const answers = signal<Answers>({});
/** The steps whose answer has been revealed. */
export const revealed = signal<ReadonlySet<number>>(new Set());

export const step = (): Step => lesson.value!.steps[at.value]!;

export const ownProtocol = () => lesson.value!.protocol ?? null;

function keep(answer: number | string): void {
  answers.value = { ...answers.value, [at.value]: answer };
  storeAnswer(lesson.value!, step(), answer);
}

/** Returns what the student last entered in the current exercise or puzzle, or null. */
const attempt = (): string | null => storedAttempt(lesson.value!, step());

/** Returns the value with which the field of an exercise opens, and the player too. */
export function enteredValue(exercise: Exercise): string {
  const solution = answers.value[at.value];
  return attempt() ?? (typeof solution === 'string' ? solution : exercise.value);
}

export function keepAttempt(text: string): void {
  storeAttempt(lesson.value!, step(), text);
}

/** Takes over the answers that another tab has given or removed. */
function readAnswers(): void {
  const known = answers.value;
  const stored = answersTo(lesson.value!);
  const kept = [...revealed.value].filter((index) => index in stored || !(index in known));
  const added = Object.keys(stored).filter((index) => !(index in known));
  answers.value = stored;
  revealed.value = new Set([...kept, ...added.map(Number)]);
}

/** Records the solution of an exercise or a puzzle, and reveals the explanation. */
export function solve(solution: string): void {
  keep(solution);
  revealed.value = new Set([...revealed.value, at.value]);
}

/** Counts how often a lesson has begun, so that its forms lose their state when it begins again. */
export const beginnings = signal(0);

export function begin(chosen: Lesson, index: number): void {
  batch(() => {
    lesson.value = chosen;
    beginnings.value += 1;
    answers.value = {};
    revealed.value = new Set();
    whole = null;
    show(index);
  });
}

export function restartLesson(): void {
  forgetLesson(lesson.value!);
  forgetStoredSteps();
  begin(lesson.value!, 0);
}

export function leave(): void {
  abandonRun();
  batch(() => {
    lesson.value = null;
    state.animation.value = null;
    whole = null;
  });
}

/** Also cancels a running simulation, so that its run is not displayed after another step has opened. */
function abandonRun(): void {
  forgetBranch();
  forgetDestination();
  if (state.progress.value !== null) stop();
  state.playing.value = false;
}

/** The complete run. Until the student has answered, the page hides the verdict and all events after the question. */
let whole: { readonly animation: Animation; readonly text: string } | null = null;

export function show(index: number): void {
  abandonRun();
  batch(() => {
    at.value = index;
    state.problems.value = [];
    readAnswers();
  });
  const { run, exercise, puzzle } = step();
  if (exercise !== null) {
    showValue(enteredValue(exercise));
    return;
  }
  if (run === null) return;
  const { text, moments } = lesson.value!.runs[run]!;
  if (puzzle !== null) {
    const commands = (attempt() ?? '').split('\n').filter(Boolean);
    whole = null;
    beginPuzzle({
      order: { ...orderOf(text, null, [], ownProtocol()), overrides: overridesOf(puzzle) },
      takesSteps: true,
      from: { events: 0, atUs: 0 },
      setup: puzzle.setup,
      commands,
    });
  } else if (whole?.text === text) open();
  else {
    whole = null;
    state.animation.value = null;
    runFor(orderOf(text, null, moments, ownProtocol()), (animation) => {
      whole = { animation, text };
      open();
    });
  }
}

/** Returns the time, in the current run, of a moment that the lesson refers to. */
export const timeOf = (index: number): number => whole?.animation.moments[index] ?? 0;
const timesOf = (blocks: Step['before']) => momentsIn(blocks).map(({ index }) => timeOf(index));

/** Reveals the run up to a point in time. */
function reveal(untilUs: number): void {
  const { animation } = whole!;
  batch(() => {
    state.animation.value = untilUs === Number.POSITIVE_INFINITY ? animation : veiled(animation, untilUs);
    state.horizonUs.value = untilUs;
  });
}

function veiled(animation: Animation, untilUs: number): Animation {
  const violations = animation.violations.filter(({ timeUs }) => timeUs < untilUs);
  return {
    ...animation,
    violations,
    chapters: animation.chapters.filter(({ kind, timeUs }) => kind !== 'violation' || timeUs < untilUs),
    operations: animation.operations.map((operation) => {
      const isOpen = operation.endUs === null || operation.endUs > untilUs;
      return {
        ...operation,
        isBroken: operation.isBroken && violations.length === animation.violations.length,
        ...(isOpen ? { endUs: null, outcome: 'open' as const, result: undefined } : {}),
      };
    }),
  };
}

/**
 * Returns the time of the next unanswered question about this run. Later events stay hidden, so that they do not reveal
 * the answer.
 */
function nextQuestionUs(): number {
  const { steps } = lesson.value!;
  const next = steps.findIndex(({ run, question }, index) => {
    return index > at.value && run === step().run && question !== null && !revealed.value.has(index);
  });
  return next === -1 ? Number.POSITIVE_INFINITY : (timesOf(steps[next]!.before).at(-1) ?? Number.POSITIVE_INFINITY);
}

/** Plays the run up to the question, and hides the rest until the question is answered. */
function open(): void {
  const { before, after, question } = step();
  const { animation } = whole!;
  const asked = timesOf(before);
  const questionUs = asked.at(-1) ?? 0;
  const isAsked = question !== null && !revealed.value.has(at.value);
  const answered = timesOf(after);
  batch(() => {
    reveal(isAsked ? questionUs : nextQuestionUs());
    state.lessonTimesUs.value = [...asked, ...answered].sort((a, b) => a - b);
    state.lessonSubjects.value = new Map(
      momentsIn([...before, ...after]).map(({ index, says }) => [
        timeOf(index),
        animation.actors.findIndex(({ name }) => says.startsWith(`${name} `)),
      ]),
    );
    // Zoom so that the diagram shows this step's events. Include recent events of the previous step, because this step
    // may refer to them.
    const previous = lesson.value!.steps[at.value - 1];
    const earlier = previous?.run === step().run ? timesOf([...previous.before, ...previous.after]) : [];
    const recent = [...earlier, ...asked].filter((timeUs) => questionUs - timeUs < animation.latencyUs * 20);
    const spanUs = (answered.at(-1) ?? questionUs) - Math.min(questionUs, ...recent);
    state.zoomUs.value = Math.min(animation.latencyUs * 60, Math.max(animation.latencyUs * 14, spanUs * 1.7));
    state.beginUs.value = Math.max(0, Math.min(...asked, questionUs) - 4 * animation.latencyUs);
    state.goTo(state.beginUs.value);
  });
  // The student answered before the run was ready, or left during playback.
  if (isAsked && answers.value[at.value] !== undefined) playAnswer();
  else playTo(isAsked ? questionUs : Math.max(questionUs, ...answered));
}

/** Records a choice and plays the run to reveal the answer. */
export function answer(choice: number): void {
  keep(choice);
  if (whole !== null) playAnswer();
}

/** Moves on, as a presentation remote does: to the end of the playback, to the answer, and then to the next step. */
export function forward(): void {
  const index = at.value;
  if (hasDestination()) arrive();
  else if (revealed.value.has(index)) {
    if (index + 1 < lesson.value!.steps.length) show(index + 1);
  } else if (step().question === null) revealed.value = new Set([...revealed.value, index]);
  else if (whole !== null) playAnswer();
}

export function back(): void {
  show(Math.max(0, at.value - 1));
}

function playAnswer(): void {
  const { before, after } = step();
  const index = at.value;
  const questionUs = timesOf(before).at(-1) ?? 0;
  const end = Math.max(questionUs, ...timesOf(after));
  reveal(end);
  if (state.moment.value.timeUs < questionUs) state.goTo(questionUs);
  playTo(end, () => {
    batch(() => {
      revealed.value = new Set([...revealed.value, index]);
      if (at.value === index) reveal(nextQuestionUs());
    });
  });
}

/** The value of the exercise whose run the player shows. */
export const shownValue = signal('');

/** Shows one seed of the exercise with a value, starting just before its first fault or violation. */
export function showValue(value: string, seed: number | null = null, variant: string | null = null): void {
  const text = solved(step().exercise!, value);
  whole = null;
  batch(() => {
    state.animation.value = null;
    shownValue.value = value;
  });
  runFor({ ...orderOf(text, seed, [], ownProtocol()), variant }, (animation) => {
    whole = { animation, text: `${animation.seed} ${text}` };
    reveal(Number.POSITIVE_INFINITY);
    state.lessonTimesUs.value = null;
    state.beginUs.value = state.opening(animation);
    state.zoomUs.value = animation.latencyUs * 14;
    state.goTo(state.beginUs.value);
    state.playing.value = !prefersStillness();
  });
}
