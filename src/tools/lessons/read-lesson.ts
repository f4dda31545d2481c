import { lexer, type MarkedToken, type Tokens } from 'marked';
import { isMap, parseDocument, stringify } from 'yaml';
import { SCENARIO_FIELDS } from '../../core/scenario/fields/table.ts';
import { type Block, type Part, textOf } from './blocks.ts';
import type { Exercise, Lesson, LessonRun, Option, Puzzle, Step } from './lesson.ts';
import { type AnchorReader, MarkdownReader, withLines } from './markdown.ts';

/** An error in a lesson and its line number. */
export interface LessonError {
  readonly line: number;
  readonly text: string;
}

/** Parses a lesson from Markdown, using the syntax described in the teaching guide. This function never throws. */
export function readLesson(name: string, markdown: string): { lesson: Lesson; mistakes: readonly LessonError[] } {
  const reader = new Reader();
  for (const [token, line] of withLines(lexer(markdown.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')), 1)) {
    reader.line = line;
    reader.read(token as MarkedToken);
  }
  reader.close();
  const { title, introduction, runs, steps, mistakes } = reader;
  if (title === '') mistakes.unshift({ line: 1, text: 'a lesson must start with a title, such as: # Leader election' });
  if (steps.length === 0) mistakes.push({ line: 1, text: 'a lesson needs at least one step, such as: ## Split vote' });
  return {
    lesson: { name, title, introduction, runs, steps },
    mistakes,
  };
}

type Draft<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer E)[] ? E[] : T[K] };

class Reader {
  line = 1;
  title = '';
  readonly introduction: Block[] = [];
  readonly runs: Draft<LessonRun>[] = [];
  readonly steps: Step[] = [];
  readonly mistakes: LessonError[] = [];
  private step: (Omit<Draft<Step>, 'question'> & { question: Option[] | null }) | null = null;

  private readonly markdown = new MarkdownReader((link) => this.anchor(link));
  /**
   * Reads the options of a question. Anchor links in options become plain text, because they are not part of the run's
   * sequence of moments.
   */
  private readonly plain = new MarkdownReader(({ text }) => ({ kind: 'text', text }));

  read(token: MarkedToken): void {
    const answers = token.type === 'html' ? [...token.raw.matchAll(/<!--\s*([?!])\s*([\s\S]*?)\s*-->/g)] : [];
    for (const [, sign, value] of answers) this.answer(sign === '?', value!);
    if (token.type === 'html' && this.step !== null && /<!--\s*timelines:\s*shown\s*-->/.test(token.raw))
      this.step.showsTimelines = true;
    if (token.type === 'heading' && token.depth <= 2) this.heading(token);
    else if (token.type === 'list' && token.items.some(({ task }) => task)) this.question(token);
    else if (token.type === 'code' && token.lang === 'puzzle') this.puzzle(token);
    else if (token.type === 'code' && isScenario(token)) this.scenario(token);
    else this.prose().push(...this.markdown.blocks([token], this.line));
  }

  /** Finishes the current step. */
  close(): void {
    if (this.step !== null) this.steps.push(this.step);
    this.step = null;
  }

  private wrong(text: string, line = this.line): void {
    this.mistakes.push({ line, text });
  }

  private heading({ depth, tokens }: Tokens.Heading): void {
    const title = textOf(this.plain.parts(tokens, this.line));
    if (depth === 1 && this.title === '') {
      this.title = title;
      return;
    }
    if (depth !== 2) this.wrong('a lesson can have only one title (#); use ## for a step and ### inside a step');
    this.close();
    const run = this.runs.length === 0 ? null : this.runs.length - 1;
    this.step = { title, line: this.line, run, before: [], question: null, exercise: null, puzzle: null, after: [] };
  }

  private get hasTask(): boolean {
    return (this.step?.question ?? this.step?.exercise ?? this.step?.puzzle ?? null) !== null;
  }

  /** The blocks to which text at the current position belongs. */
  private prose(): Block[] {
    if (this.step === null) return this.introduction;
    return this.hasTask ? this.step.after : this.step.before;
  }

  private anchor({ text, target, title: says, line }: Parameters<AnchorReader>[0]): Part {
    if (target === 'later') return { kind: 'later', text, line };
    if (target === 'not') {
      if (says === '') this.wrong(`[${text}] needs an event to check, as in (#not "n5 leader")`, line);
      return { kind: target, says, text, line };
    }
    if (target === 'shows') {
      if (says === '') this.wrong(`[${text}] needs words from the picture, as in (#shows "value-1 is chosen")`, line);
      if (this.step?.run == null) this.wrong(`[${text}] refers to the picture, but the lesson has no run yet`, line);
      return { kind: target, says, text, line };
    }
    if (target !== '') return { kind: 'figure', metric: target, step: says === '' ? null : says, text, line };
    if (says === '') this.wrong(`[${text}] needs an event to find, as in (# "n2 leader of term 1")`, line);
    const run = this.step?.run == null ? undefined : this.runs[this.step.run];
    if (run === undefined) this.wrong(`[${text}] links to a moment, but the lesson has no run yet`, line);
    return { kind: 'moment', says, index: (run?.moments.push(says) ?? 1) - 1, text, line };
  }

  private question({ items }: Tokens.List): void {
    const { step } = this;
    if (step === null || items.some(({ task }) => !task)) {
      this.wrong('a question must be inside a step, and each of its options must start with - [ ] or - [x]');
      return;
    }
    if (this.hasTask) this.wrong('a step can have only one question, exercise or puzzle');
    const options = withLines(items, this.line).map(([{ tokens, checked }, line]) => {
      const [first, ...feedback] = this.plain.blocks(tokens, line);
      return { parts: first?.kind === 'paragraph' ? first.parts : [], isRight: checked === true, feedback };
    });
    if (options.filter(({ isRight }) => isRight).length !== 1)
      this.wrong('a question must have exactly one right answer, marked - [x]');
    step.question = options;
  }

  private puzzle({ text }: Tokens.Code): void {
    const { step } = this;
    const line = this.line + 1;
    if (step?.run == null) this.wrong('a puzzle must follow a scenario inside a step');
    else if (this.hasTask) this.wrong('a step can have only one question, exercise or puzzle');
    else {
      try {
        step.puzzle = { line, ...puzzleFieldsOf(text) };
      } catch (error) {
        this.wrong((error as Error).message, line);
      }
    }
  }

  private scenario({ text }: Tokens.Code): void {
    const { step } = this;
    const line = this.line + 1;
    if (step === null) {
      this.wrong('a scenario must be inside a step (## Title)');
      return;
    }
    const lines = text.split('\n');
    const open = lines.findIndex((each) => OPEN.test(each));
    if (open !== -1) {
      if (lines.filter((each) => OPEN.test(each)).length > 1)
        this.wrong('an exercise must have exactly one line marked # ?', line);
      const [, head = '', value = ''] = OPEN.exec(lines[open]!)!;
      step.exercise = { text, line, open, head, value, answers: [], wrongAnswers: [] };
      return;
    }
    const before = this.runs.at(-1);
    if (!/^scenario:/m.test(text) && before === undefined) {
      this.wrong(
        "the first YAML block of a lesson must define a complete scenario, starting with 'scenario: NAME'",
        line,
      );
      return;
    }
    const isWhole = /^scenario:/m.test(text);
    try {
      const whole = isWhole ? text : changed(before!.text, text);
      this.runs.push({ text: whole, change: isWhole ? null : text, line, moments: [] });
      step.run = this.runs.length - 1;
    } catch (error) {
      this.wrong((error as Error).message, line);
    }
  }

  /** Records `<!-- ? 150..300ms -->` or `<!-- ! 150ms -->` for the preceding exercise. */
  private answer(isRight: boolean, value: string): void {
    const exercise = this.step?.exercise as Draft<Exercise> | null | undefined;
    if (exercise != null) exercise[isRight ? 'answers' : 'wrongAnswers'].push(value);
    else if (isRight) this.wrong('an answer must follow its exercise');
  }
}

/** A block without a language is a scenario if it starts with a field of a scenario. Other code is only displayed. */
function isScenario({ lang = '', text, codeBlockStyle }: Tokens.Code): boolean {
  if (lang !== '') return /^ya?ml\b/i.test(lang) || (/^scenario:/m.test(text) && !/^te?xt\b/i.test(lang));
  return codeBlockStyle !== 'indented' && Object.hasOwn(SCENARIO_FIELDS, /^(\w+):/m.exec(text)?.[1] ?? '');
}

const PUZZLE_FIELDS = ['violate', 'reach', 'hint', 'setup', 'solution'];

/** @throws Error if a field is unknown, missing or not a string */
function puzzleFieldsOf(text: string): Omit<Puzzle, 'line'> {
  const document = parseDocument(text);
  const [problem] = document.errors;
  if (problem !== undefined) throw new Error(problem.message.split('\n')[0]);
  const fields: Record<string, unknown> = { setup: '', ...(isMap(document.contents) ? document.toJS() : {}) };
  const unknown = Object.keys(fields).find((name) => !PUZZLE_FIELDS.includes(name));
  if (unknown !== undefined)
    throw new Error(`a puzzle has no field '${unknown}'; expected ${PUZZLE_FIELDS.join(', ')}`);
  const [verb, ...others] = (['violate', 'reach'] as const).filter((name) => name in fields);
  if (verb === undefined || others.length > 0) throw new Error("a puzzle needs 'violate' or 'reach', but not both");
  if (isMap(document.get('reach'))) fields.reach = stringify(fields.reach, { collectionStyle: 'flow', lineWidth: 0 });
  const [target, hint, setup, solution] = [verb, 'hint', 'setup', 'solution'].map((name) => {
    const value = fields[name];
    if (typeof value !== 'string')
      throw new Error(`a puzzle needs '${name}' as a string; for several lines, write ${name}: |`);
    return value.trim();
  }) as [string, string, string, string];
  const commands = (lines: string) =>
    lines
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '' && !line.startsWith('#'));
  return { goal: { verb, target }, hint, setup: commands(setup), solution: commands(solution) };
}

/** Matches the line of an exercise that the student can edit. */
const OPEN = /^(\s*(?:- )?[^:#]+:\s*)(.*?)\s+# \?\s*$/;

/** Applies changed fields to a scenario. A null value removes the field. */
function changed(before: string, change: string): string {
  const document = parseDocument(before);
  const wanted = parseDocument(change);
  const [problem] = wanted.errors;
  if (problem !== undefined) throw new Error(problem.message.split('\n')[0]);
  const merge = (path: readonly string[], value: unknown) => {
    if (value === null) document.deleteIn(path);
    else if (typeof value === 'object' && !Array.isArray(value) && isMap(document.getIn(path))) {
      for (const [key, each] of Object.entries(value)) merge([...path, key], each);
    } else document.setIn(path, document.createNode(value));
  };
  const fields: unknown = wanted.toJS();
  if (typeof fields !== 'object' || fields === null)
    throw new Error('a change must set fields, such as protocol: raft');
  for (const [key, value] of Object.entries(fields)) merge([key], value);
  return document.toString({ lineWidth: 0 });
}
