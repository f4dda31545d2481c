import { describeTrace } from '../report/counterexample/counterexample.js';
import type { Notation } from '../report/counterexample/notation.js';
import type { RunRecord, RunResult, ScenarioResult } from '../runner/result.js';
import { runSeed } from '../runner/run.js';
import { resultOfSeed } from '../runner/sweep/sweep.js';
import { defaultRegistry } from '../scenario/default-registry.js';
import { loadScenarios } from '../scenario/load.js';
import type { Scenario } from '../scenario/scenario.js';
import { formatProblem } from '../scenario/text/frame.js';

/** An event of a run, worded as `replay` prints it. */
export interface Line {
  readonly timeUs: number;
  readonly text: string;
}

/** The events and metrics of a lesson's run. */
export interface RunSummary {
  readonly lines: readonly Line[];
  readonly metrics: ScenarioResult['metrics'];
}

/**
 * @param line the line of the lesson at which the text starts, for error messages
 * @throws Error that describes and locates the problems in the scenario
 */
export function scenariosOf(text: string, file = 'lesson.md', line = 1): readonly Scenario[] {
  const placed = '\n'.repeat(line - 1) + text;
  const { scenarios, problems } = loadScenarios({ file, text: placed, registry: defaultRegistry() });
  if (scenarios.length === 0) throw new Error(problems.map((problem) => formatProblem(problem, placed)).join('\n\n'));
  return scenarios;
}

/** Returns the first variant of the scenario, which is the variant that a lesson plays. */
export function scenarioOf(text: string, file?: string, line?: number): Scenario {
  return scenariosOf(text, file, line)[0]!;
}

/** Returns the seed of a lesson's run. */
export const seedOf = ({ run }: Scenario): number => run.seeds[0]!.first;

export function summaryOf(scenario: Scenario): RunSummary {
  const { result, record } = runSeed(scenario, seedOf(scenario), { record: true });
  return { lines: linesOf(scenario, result, record!), metrics: resultOfSeed(scenario, result).metrics };
}

export function linesOf(
  { protocol }: Scenario,
  { violations }: Pick<RunResult, 'violations'>,
  { trace }: Pick<RunRecord, 'trace'>,
  notation?: Notation,
): readonly Line[] {
  const rows = describeTrace(trace, protocol.leaderRole ?? null, undefined, notation).filter(
    ({ weight, row }) => weight !== 'detail' || SAID.has(row.kind),
  );
  const lines = rows.map(({ timeUs, node, text, note }) => ({ timeUs, text: [node, text, note].join(' ').trim() }));
  const broken = violations.map(({ atUs, property, message }) => ({ timeUs: atUs, text: `${property}: ${message}` }));
  return [...lines, ...broken].sort((a, b) => a.timeUs - b.timeUs);
}

/**
 * The kinds of low-level trace rows that lessons can refer to. Messages and timers are excluded, because there are too
 * many of them to identify by text.
 */
const SAID: ReadonlySet<string> = new Set(['invoke', 'append', 'cell', 'drop']);

const wordsOf = (text: string) => text.split(/[\s:;,(){}[\]]+/).filter((word) => word !== '');

/**
 * Returns true if the line contains all the words in order. Both the current wording of the line and its wording in
 * earlier releases are tried.
 */
export function saysSo(line: string, words: string): boolean {
  return hasWords(line, words) || hasWords(inFormerWording(line), words);
}

/**
 * Lessons find events by matching their text, so lessons written for an earlier release must be matched against that
 * release's wording.
 */
const FORMER_WORDING: readonly (readonly [current: RegExp, former: string])[] = [
  [/ invokes /, ' asks for '],
  [/^([^:]*) returns /, '$1 is answered '],
  [/ succeeds after /, ' is done after '],
  [/^(\S+) resumes/, '$1 goes on'],
  [/^(\S+) stops/, '$1 crashes'],
  [/ truncates (\S+) to /, ' cuts $1 back to '],
  [/ adopts configuration (.*) from entry (\d+)/, ' knows $1 as the members from entry $2 on'],
  [/ changes the members to ([^{]*)/, ' makes $1 the members '],
  [/ is lost in transit/, ' is lost on the way'],
  [/ is blocked$/, ' is cut off'],
  [/ is dropped because the receiver is down/, ' finds its receiver down'],
  [/ outcome unknown/, ' whether it took effect is unknown'],
  [/ all faults end, except permanent ones/, ' faults end, unless forever'],
];

function inFormerWording(line: string): string {
  return FORMER_WORDING.reduce((text, [current, former]) => text.replace(current, former), line);
}

function hasWords(line: string, words: string): boolean {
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
  let from = 0;
  return moments.map((words) => {
    const at = lines.findIndex((line, index) => index >= from && saysSo(line.text, words));
    if (at === -1) return null;
    from = at + 1;
    return lines[at]!.timeUs;
  });
}
