import type { CarriedModules } from '../../report/page/opening.ts';
import { type Block, type Image, leavesIn, type Part, textOf } from './blocks.ts';

/** A parsed lesson. A lesson is plain data so that it can be embedded in a web page. */
export interface Lesson {
  /** The file name without its extension. */
  readonly name: string;
  readonly title: string;
  readonly introduction: readonly Block[];
  readonly runs: readonly LessonRun[];
  readonly steps: readonly Step[];
  /** The `data:` URL of each image, keyed by its path in the lesson. This field is set only in a generated web page. */
  readonly images?: Readonly<Record<string, string>>;
  /** The modules of the lesson's own protocol. This field is set only in a generated web page. */
  readonly protocol?: CarriedModules | null | undefined;
}

/** A simulation run that one or more lesson steps refer to. */
export interface LessonRun {
  /** The complete scenario. */
  readonly text: string;
  /** The changes to the previous run's scenario, as written in the lesson, or null for a standalone scenario. */
  readonly change: string | null;
  readonly line: number;
  /**
   * The search strings for the events that the lesson refers to. The strings are listed in the order in which they
   * appear in the lesson, which is also chronological order.
   */
  readonly moments: readonly string[];
}

/** One screen of a lesson. */
export interface Step {
  readonly title: string;
  readonly line: number;
  /** The index of the run that the step refers to, or null before the first run. */
  readonly run: number | null;
  /** The text before the question, exercise or puzzle. */
  readonly before: readonly Block[];
  readonly question: readonly Option[] | null;
  readonly exercise: Exercise | null;
  readonly puzzle: Puzzle | null;
  /** The text that explains the answer. */
  readonly after: readonly Block[];
  /** True if the step opens with the diagram of messages. */
  readonly showsTimelines?: true;
}

export interface Option {
  readonly parts: readonly Part[];
  readonly isRight: boolean;
  /** The comment for a student who chooses this option. */
  readonly feedback: readonly Block[];
}

/** A scenario with one line that the student can edit. */
export interface Exercise {
  readonly text: string;
  readonly line: number;
  /**
   * The zero-based index of the editable line. `head` is the text before its value, and `value` is the initial value.
   */
  readonly open: number;
  readonly head: string;
  readonly value: string;
  /** Values that make the scenario pass. The first is the reference answer. A generated page includes none of them. */
  readonly answers: readonly string[];
  /** Values with which the scenario must not pass. */
  readonly wrongAnswers: readonly string[];
}

/** A run that the student steers by hand until a property is violated. */
export interface Puzzle {
  readonly line: number;
  /** The goal is to violate a property, or to reach a mark or a state. `target` is the name, or the state in YAML. */
  readonly goal: { readonly verb: 'violate' | 'reach'; readonly target: string };
  readonly hint: string;
  /** The hands-on commands that are played before the student takes over. */
  readonly setup: readonly string[];
  /** The commands of the reference solution, which is never included in the generated page. */
  readonly solution: readonly string[];
}

/** A goal to reach becomes `explore.reach` of the puzzle's scenario, which validates it. */
export function overridesOf({ goal: { verb, target } }: Puzzle) {
  return verb === 'reach' ? [{ path: 'explore.reach', value: target }] : [];
}

/** The first paragraph of the introduction, for a list of lessons. */
export function abstractOf({ introduction }: Lesson): string {
  return introduction.flatMap((block) => (block.kind === 'paragraph' ? [textOf(block.parts)] : []))[0] ?? '';
}

export function imagesIn({ introduction, steps }: Lesson): readonly Image[] {
  const blocks = steps.flatMap(({ before, question, after }) => [
    ...before,
    ...(question ?? []).flatMap(({ parts, feedback }): Block[] => [{ kind: 'paragraph', parts }, ...feedback]),
    ...after,
  ]);
  return leavesIn([...introduction, ...blocks]).filter((leaf) => leaf.kind === 'image');
}

/** Returns the lesson as students receive it, without the reference answers. */
export function withoutAnswers(lesson: Lesson): Lesson {
  const steps = lesson.steps.map(({ exercise, puzzle, ...step }) => ({
    ...step,
    exercise: exercise && { ...exercise, answers: [], wrongAnswers: [] },
    puzzle: puzzle && { ...puzzle, solution: [] },
  }));
  return { ...lesson, steps };
}

/** Returns the exercise's scenario with the student's value filled in. */
export function solved({ text, open, head }: Exercise, value: string): string {
  const lines = text.split('\n');
  lines[open] = `${head}${value.replace(/[\r\n]+/g, ' ')}`;
  return lines.join('\n');
}
