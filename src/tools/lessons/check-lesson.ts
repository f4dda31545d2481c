import { instant } from '../../core/base/text/quantities.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { checkedProperties } from '../../core/runner/checks/observers.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { takenOverScenario } from '../explore/explored-scenario.ts';
import { type Block, type Claim, leavesIn, type Moment, momentsIn } from './blocks.ts';
import { checkPause } from './check-pause.ts';
import { examine } from './examine.ts';
import { type Exercise, type Lesson, type Puzzle, type Step, solved } from './lesson.ts';
import { picturesOf } from './picture-text.ts';
import { attemptOf, scenarioOfPuzzle } from './puzzle.ts';
import { type Line, type RunSummary, saysSo, scenarioOf, seedOf, summaryOf, timesOf } from './witness.ts';

/** A claim in a lesson and whether it is true. */
export interface LessonProblem {
  readonly holds: boolean;
  readonly line: number;
  readonly text: string;
}

/** Verifies every claim of a lesson against its run, and checks every exercise and puzzle. */
export function checkLesson(lesson: Lesson, file: string, custom?: ProtocolDefinition): readonly LessonProblem[] {
  return new Checker(lesson, file, custom).check();
}

const units: Readonly<Record<string, number>> = { µs: 1e-3, ms: 1, s: 1e3, '%': 0.01 };

/** Small numbers may be written as words. */
const NUMBERS = [
  'no',
  'one',
  'two',
  'three',
  'four',
  'five',
  'six',
  'seven',
  'eight',
  'nine',
  'ten',
  'eleven',
  'twelve',
];

type CheckedRun = RunSummary & { readonly pictureAt: ReturnType<typeof picturesOf> };

class Checker {
  private readonly lesson: Lesson;
  private readonly file: string;
  private readonly custom: ProtocolDefinition | undefined;
  private readonly findings: LessonProblem[] = [];
  private readonly runs: (CheckedRun | null)[] = [];
  /** For each run, the times of the events that the lesson refers to. */
  private readonly times: (readonly (number | null)[])[] = [];

  constructor(lesson: Lesson, file: string, custom: ProtocolDefinition | undefined) {
    this.custom = custom;
    this.lesson = lesson;
    this.file = file;
  }

  check(): readonly LessonProblem[] {
    for (const { text, change, line, moments } of this.lesson.runs) {
      const summary = this.run(text, change, line);
      this.runs.push(summary);
      this.times.push(timesOf(summary?.lines ?? [], moments));
    }
    for (const step of this.lesson.steps) this.step(step);
    return this.findings;
  }

  private report(holds: boolean, line: number, text: string): void {
    this.findings.push({ holds, line, text });
  }

  private run(text: string, change: string | null, line: number): CheckedRun | null {
    try {
      const scenario = scenarioOf(text, this.custom, this.file, change === null ? line : 1);
      const [{ first, last } = { first: 1, last: 1 }] = scenario.run.seeds;
      if (/\bseeds:/.test(text) && (first !== last || scenario.run.seeds.length > 1)) {
        this.report(
          false,
          line,
          `a lesson shows a single run, but this scenario has several seeds; use run: { seed: ${seedOf(scenario)} }`,
        );
      }
      return { ...summaryOf(scenario), pictureAt: picturesOf(scenario) };
    } catch (error) {
      const { message } = error as Error;
      this.report(false, line, change === null ? message : `this change makes the scenario invalid:\n${message}`);
      return null;
    }
  }

  private step(step: Step): void {
    const { title, line, run, before, after, question, exercise, puzzle } = step;
    const summary = run === null ? null : this.runs[run]!;
    const times = run === null ? [] : this.times[run]!;
    if (summary !== null) {
      let recent: number[] = [];
      const parts = leavesIn([...before, ...after]);
      for (const [place, part] of parts.entries()) {
        if (part.kind === 'moment') {
          const at = times[part.index]!;
          this.moment(part.says, part.line, at, summary.lines, recent.at(-1) ?? 0);
          if (at !== null) recent = [...recent.slice(-1), at];
        } else if ('line' in part && part.kind !== 'image' && part.kind !== 'shows') {
          const next = parts.slice(place).find(({ kind }) => kind === 'moment') as Moment | undefined;
          this.claim(part, summary, recent, next === undefined ? Number.POSITIVE_INFINITY : (times[next.index] ?? 0));
        }
      }
      for (const text of [before, after]) this.findings.push(...checkPause(text, times, summary.pictureAt));
    }
    const plain = `${this.lesson.runs.map(({ text }) => text).join('\n')}\n${exercise?.text ?? ''}`;
    for (const block of [...before, ...after]) this.unchecked(block, plain, line);
    if (question !== null) {
      if (momentsIn(before).length === 0)
        this.report(false, line, `${title}: link a moment before the question, to mark where the run pauses`);
      if (momentsIn(after).length === 0)
        this.report(false, line, `${title}: link a moment after the question, to show the answer`);
    } else if (exercise === null && puzzle === null) {
      this.report(false, line, `${title}: a step must have a question, an exercise or a puzzle`);
    }
    if (puzzle !== null && momentsIn([...before, ...after]).length > 0) {
      this.report(false, line, `${title}: a puzzle cannot link to moments, because the student chooses the events`);
    }
    if (puzzle !== null && summary !== null) this.puzzle(puzzle, this.lesson.runs[run!]!.text);
    if (exercise !== null) this.exercise(exercise);
  }

  private moment(says: string, line: number, at: number | null, lines: readonly Line[], afterUs: number): void {
    if (at !== null) {
      this.report(true, line, `${instant(at)}  ${says}`);
      return;
    }
    const all = [...new Set(lines.filter(({ text }) => saysSo(text, says)).map(({ timeUs }) => instant(timeUs)))];
    if (all.length > 0) {
      this.report(false, line, `"${says}" happens at ${all.slice(0, 3).join(', ')}, not after ${instant(afterUs)}`);
      return;
    }
    // The intended event often exists with slightly different wording, so look for a similar event to suggest.
    const [subject = ''] = says.split(' ');
    const near = lines
      .filter(({ timeUs, text, isCaption }) => !isCaption && timeUs >= afterUs && text.startsWith(`${subject} `))
      .slice(0, 4);
    const instead = near.map(({ timeUs, text }) => `\n    ${instant(timeUs)}  ${text.split('\n').at(-1)}`).join('');
    this.report(false, line, `"${says}" never happens${instead && `. Events from ${instant(afterUs)}:${instead}`}`);
  }

  private claim(claim: Claim, summary: RunSummary, recent: readonly number[], untilUs: number): void {
    const { kind, line, text } = claim;
    if (kind === 'later') {
      const [first, second] = recent;
      if (second === undefined) this.report(false, line, `[${text}] must follow links to two moments`);
      else this.figure(text, line, (second - first!) / 1_000, 'the time between the two previous moments');
    } else if (kind === 'figure') {
      const of = claim.step === null ? summary : this.runOf(claim.step);
      if (of === null) {
        this.report(false, line, `[${text}]: there is no step '${claim.step}' before this one`);
        return;
      }
      const [, name = '', which = 'p50'] = /^(.*?)(?:\.(min|mean|p50|p90|p99|max))?$/.exec(claim.metric)!;
      const value = of.metrics[name]?.[which as 'p50'];
      if (value === undefined) this.report(false, line, `${claim.metric} was not measured in this run`);
      else this.figure(text, line, value, claim.metric);
    } else {
      const found = summary.lines.find(({ timeUs, text: line, isCaption }) => {
        return !isCaption && timeUs > (recent.at(-1) ?? 0) && timeUs < untilUs && saysSo(line, claim.says);
      });
      const instead = found === undefined ? '' : `, but it happens at ${instant(found.timeUs)}`;
      this.report(found === undefined, line, `${claim.says}  must not happen in this interval${instead}`);
    }
  }

  private runOf(title: string): RunSummary | null {
    const step = this.lesson.steps.find((each) => each.title === title);
    return step?.run == null ? null : this.runs[step.run]!;
  }

  /** Checks a number in the lesson against the measured value, at the precision that the lesson uses. */
  private figure(text: string, line: number, value: number | null, what: string): void {
    const word = NUMBERS.indexOf(text.toLowerCase().split(' ')[0]!);
    const written = word === -1 ? text : String(word);
    const [, number = '', unit = ''] = /([\d.]+)\s*(µs|ms|s|%)?/.exec(written) ?? [];
    const real = (value ?? Number.NaN) / (units[unit] ?? 1);
    const digits = number.split('.')[1]?.length ?? 0;
    const holds = number !== '' && real.toFixed(digits) === number;
    this.report(
      holds,
      line,
      `${text}  ${what}${holds ? '' : `: the actual value is ${real.toFixed(digits + 1)} ${unit}`}`,
    );
  }

  /**
   * Reports numbers that neither appear in the scenario nor are linked to a metric. An error in such a number would
   * otherwise go undetected.
   */
  private unchecked(block: Block, scenario: string, line: number): void {
    const written = scenario.replace(/\s+/g, '');
    for (const part of leavesIn([block])) {
      if (part.kind !== 'text') continue;
      for (const [figure] of part.text.matchAll(/\d+(?:\.\d+)?\s?(?:µs|ms|s|%)(?!\w)/g)) {
        if (written.includes(figure.replace(/\s/g, ''))) continue;
        this.report(
          false,
          line,
          `'${figure}' is not checked against the run; link it, as in [${figure}](#recovery-time.max) or (#later)`,
        );
      }
    }
  }

  private exercise(exercise: Exercise): void {
    const { line, value, answers, wrongAnswers } = exercise;
    const passes = (text: string) => {
      try {
        // One failing seed decides, and a seed that never recovers takes long.
        return { ...examine({ text: solved(exercise, text) }, this.custom, { maxFailures: 1 }), isInvalid: false };
      } catch (error) {
        return { isSolved: false, isInvalid: true, reasons: [(error as Error).message] };
      }
    };
    const given = passes(value);
    this.report(
      !given.isSolved,
      line,
      `with the initial value, the exercise ${given.isSolved ? 'already passes' : 'does not pass'}`,
    );
    if (answers.length === 0) {
      this.report(false, line, 'the exercise has no reference answer; add one, such as <!-- ? 150..300ms -->');
      return;
    }
    for (const answer of answers) {
      const { isSolved, reasons } = passes(answer);
      this.report(isSolved, line, `passes with ${answer}${isSolved ? '' : `: false, ${reasons.join('; ')}`}`);
    }
    for (const answer of wrongAnswers) {
      const { isSolved, isInvalid, reasons } = passes(answer);
      const instead = isSolved ? ': false, it passes' : isInvalid ? `: false, the value is invalid\n${reasons[0]}` : '';
      this.report(instead === '', line, `fails with ${answer}${instead}`);
    }
    if (wrongAnswers.length > 0) return;
    // The lesson makes no claim about these values, so they are only listed for the author to compare with the text.
    for (const nearby of valuesNear(answers[0]!).filter((each) => each !== value && !answers.includes(each))) {
      const { isSolved, isInvalid } = passes(nearby);
      if (isInvalid) continue;
      const advice = '; if that is a wrong answer, tighten the exercise and add <!-- ! VALUE -->';
      this.report(true, line, isSolved ? `also passes with ${nearby}${advice}` : `fails with ${nearby}`);
    }
  }

  private puzzle(puzzle: Puzzle, text: string): void {
    const { line, solution } = puzzle;
    const { verb, target } = puzzle.goal;
    let scenario: Scenario;
    try {
      scenario = scenarioOfPuzzle(puzzle, text, this.custom, this.file);
    } catch (error) {
      this.report(false, line, `the goal is invalid: ${(error as Error).message}`);
      return;
    }
    const checked = checkedProperties(takenOverScenario(scenario)).map(({ name }) => name);
    if (verb === 'violate' && !checked.includes(target)) {
      this.report(false, line, `the scenario does not check '${target}'; expected one of: ${checked.join(', ')}`);
      return;
    }
    const { isSolved, refusal } = attemptOf(scenario, puzzle, solution);
    if (refusal !== null) {
      this.report(false, line, `'${refusal.command}' is not possible: ${refusal.reason}`);
      return;
    }
    this.report(
      isSolved,
      line,
      `the solution ${verb === 'reach' ? 'reaches' : 'violates'} ${target}${isSolved ? '' : ': false'}`,
    );
    const isTrivial = attemptOf(scenario, puzzle, ['wait 1s']).isSolved;
    this.report(!isTrivial, line, `waiting for one second does not solve the puzzle${isTrivial ? ': false' : ''}`);
    if (scenario.bug === null) return;
    const isUnrelated = attemptOf({ ...scenario, bug: null }, puzzle, solution).isSolved;
    this.report(!isUnrelated, line, `the solution needs the planted bug${isUnrelated ? ': false' : ''}`);
  }
}

/**
 * Returns values that a student is likely to try: each end of a range on its own, a tenth of the answer, and ten times
 * the answer.
 */
function valuesNear(answer: string): readonly string[] {
  const [, low, high, unit] = /^([\d.]*\d)\.\.([\d.]+)(\D*)$/.exec(answer) ?? [];
  const scaled = [0.1, 10].map((factor) =>
    answer.replace(/\d+(?:\.\d+)?/g, (number) => String(+(Number(number) * factor).toFixed(3))),
  );
  return [...new Set([...(low === undefined ? [] : [low + unit!, high! + unit!]), ...scaled])];
}
