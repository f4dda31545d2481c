import { printable } from '../../core/base/text/display.ts';
import { transactionName } from '../../core/base/text/transaction-name.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { runSeed } from '../../core/runner/run.ts';
import type { RunRecord, RunResult, ScenarioResult, TraceRow } from '../../core/runner/scenario-result.ts';
import { resultOfSeed } from '../../core/runner/sweep/sweep.ts';
import type { LayersInput } from '../../core/scenario/layers/layers.ts';
import { loadScenarios, type Override } from '../../core/scenario/load.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { formatProblem, sentences } from '../../core/scenario/text/frame.ts';
import type { Problem } from '../../core/scenario/text/problem.ts';
import { defaultRegistry } from '../../operations/default-registry.ts';
import { describeTrace } from '../../report/counterexample/counterexample.ts';
import { type Notation, notationOf } from '../../report/counterexample/notation.ts';
import { captionsOf } from '../../report/narration/captions.ts';

/** An event of a run, worded as `replay` prints it. */
export interface Line {
  readonly timeUs: number;
  /**
   * The text in which a lesson's links are looked up. It describes the event on two lines: first without the protocol's
   * notation, and then with it.
   */
  readonly text: string;
  /** The event in the protocol's notation. */
  readonly shown: string;
  /** True for a caption of the player. A link refers to a caption only if no event matches it. */
  readonly isCaption?: true;
  /** The trace row, unless the line is a caption or a violation. */
  readonly row?: TraceRow;
}

/** The events and metrics of a lesson's run. */
export interface RunSummary {
  readonly lines: readonly Line[];
  readonly metrics: ScenarioResult['metrics'];
  readonly trace: readonly TraceRow[];
}

/** The file in error messages, if the caller names none. */
export const LESSON_FILE = 'lesson.md';

/** The message describes and locates every problem, for the author of a lesson. */
export class InvalidScenario extends Error {
  /** The first error without its position, for a student who does not see the file. */
  readonly firstError: string;

  constructor(problems: readonly Problem[], text: string) {
    super(problems.map((problem) => formatProblem(problem, text)).join('\n\n'));
    const first = problems.find(({ severity }) => severity === 'error');
    this.firstError = first === undefined ? this.message : printable(sentences(first));
  }
}

/**
 * @param custom the lesson's own protocol
 * @param line the line of the lesson at which the text starts, for error messages
 * @throws InvalidScenario
 */
export function scenariosOf(
  text: string,
  custom?: ProtocolDefinition,
  file = LESSON_FILE,
  line = 1,
  overrides: readonly Override[] = [],
): readonly Scenario[] {
  return scenariosIn({ file, text: '\n'.repeat(line - 1) + text, overrides }, custom);
}

/** @throws InvalidScenario */
export function scenariosIn(input: LayersInput, custom?: ProtocolDefinition): readonly Scenario[] {
  const { scenarios, problems } = loadScenarios({ ...input, registry: defaultRegistry(custom) });
  if (scenarios.length === 0) throw new InvalidScenario(problems, input.text);
  return scenarios;
}

/** Returns the first variant of the scenario, which is the variant that a lesson plays. */
export function scenarioOf(text: string, custom?: ProtocolDefinition, file?: string, line?: number): Scenario {
  return scenariosOf(text, custom, file, line)[0]!;
}

/** Returns the seed of a lesson's run. */
export const seedOf = ({ run }: Scenario): number => run.seeds[0]!.first;

export function summaryOf(scenario: Scenario): RunSummary {
  const { result, record } = runSeed(scenario, seedOf(scenario), { record: true });
  return {
    lines: linesOf(scenario, result, record!),
    metrics: resultOfSeed(scenario, result).metrics,
    trace: record!.trace,
  };
}

export function linesOf(
  scenario: Scenario,
  { violations }: Pick<RunResult, 'violations'>,
  { trace }: Pick<RunRecord, 'trace'>,
): readonly Line[] {
  const { leaderRole = null } = scenario.protocol;
  const described = (notation?: Notation) =>
    describeTrace(trace, leaderRole, undefined, notation)
      .filter(({ weight, row }) => weight !== 'detail' || SAID.has(row.kind))
      .map(({ timeUs, node, text, note, row }) => ({
        timeUs,
        row,
        text: [node, text, note].join(' ').trim(),
        shown: [node, text, note && `(${note})`].join(' ').trim(),
      }));
  const plain = described();
  const lines = described(notationOf(scenario)).map(({ timeUs, row, text, shown }, at) => ({
    timeUs,
    text: text === plain[at]!.text ? text : `${plain[at]!.text}\n${text}`,
    shown,
    row,
  }));
  const broken = violations.map(({ atUs, property, message }) => {
    return { timeUs: atUs, text: `${property}: ${message}`, shown: `The property ${property} is violated: ${message}` };
  });
  const captions = captionsOf(trace, scenario).map(
    ({ timeUs, text, note }): Line => ({
      timeUs,
      text,
      shown: note === null ? text : `${text}: ${note}`,
      isCaption: true,
    }),
  );
  return [...lines, ...broken, ...captions].sort((a, b) => a.timeUs - b.timeUs);
}

/**
 * The kinds of low-level trace rows that lessons can refer to. Messages and timers are excluded, because there are too
 * many of them to identify by text.
 */
const SAID: ReadonlySet<string> = new Set(['invoke', 'append', 'cell', 'drop']);

/** A lesson may refer to a transaction by its ID or by its name. */
const wordsOf = (text: string) =>
  text
    .split(/[\s:;,(){}[\]]+/)
    .filter((word) => word !== '')
    .map(transactionName);

/** Returns true if the line contains all the words in order. */
export function saysSo(line: string, words: string): boolean {
  return line.split('\n').some((each) => hasWords(each, words));
}

export function hasWords(line: string, words: string): boolean {
  const said = wordsOf(line);
  let from = 0;
  return wordsOf(words).every((word) => {
    const at = said.indexOf(word, from);
    from = at + 1;
    return at !== -1;
  });
}

/** Returns the times of a sequence of events, with null for any event that does not occur after the previous one. */
export function timesOf(lines: readonly Line[], moments: readonly string[]): readonly (number | null)[] {
  return linkedLines(lines, moments).map((line) => line?.timeUs ?? null);
}

/** Finds the line of each event of a sequence. */
export function linkedLines(lines: readonly Line[], moments: readonly string[]): readonly (Line | null)[] {
  let from = 0;
  return moments.map((words) => {
    const matches = (line: Line, index: number): boolean => index >= from && saysSo(line.text, words);
    const event = lines.findIndex((line, index) => !line.isCaption && matches(line, index));
    const at = event === -1 ? lines.findIndex(matches) : event;
    if (at === -1) return null;
    from = at + 1;
    return lines[at]!;
  });
}
