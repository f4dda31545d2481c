import { asInvoked, invocation, quoted } from '../../core/base/text/commands.ts';
import { instant } from '../../core/base/text/quantities.ts';
import type { RunResult } from '../../core/runner/scenario-result.ts';
import type { Schedule } from '../../core/runner/steps/schedule.ts';
import { resultOfSeed } from '../../core/runner/sweep/sweep.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Answer } from '../../core/scenario/sections/examples/answer.ts';
import { clientsIn } from '../../core/scenario/sections/examples/steps.ts';
import { groupedByReason, lineText } from '../../core/verdicts/unchecked.ts';
import { hasCommands } from '../../core/workloads/workload.ts';
import { formatTimeline } from '../../report/counterexample/format-timeline.ts';
import { notationOf } from '../../report/counterexample/notation.ts';
import { diagnose } from '../../report/diagnosis/index.ts';
import { type Blocks, violationBlocks } from '../../report/failure.ts';
import { labelOf } from '../../report/label.ts';
import { requestInWords } from '../../report/narration/clients.ts';
import { outcomeOfSchedule } from '../../report/page/outcome.ts';
import type { Painter } from '../../report/painter.ts';
import { replayFileCommand } from '../../report/reproduce.ts';
import { answerBlocks } from '../../report/terminal/answer.ts';
import { flow, hang, plural, printable, stack, withCommas, wrap } from '../../report/terminal/text.ts';
import { uncheckedLines } from '../../report/terminal/unchecked.ts';
import { verdictLine } from '../../report/terminal/verdict.ts';
import { budgetsInWords } from './budgets-in-words.ts';
import type { ExplorationResult, FoundRun, PartCovered } from './result.ts';

/** The result of model checking a scenario, in the form that the command reports. */
export interface Explored extends ExplorationResult {
  readonly scenario: Scenario;
  /** The reason why the search stopped early, or null if it did not. */
  readonly endedBy: string | null;
  /**
   * The path of the artifact for the run that violates a property or reaches the goal, or null if no artifact was
   * written.
   */
  readonly artifact: string | null;
  /** Set if the search was asked a question. */
  readonly answer?: Answer | null;
}

/**
 * Formats the model checking result for the terminal. The report shows either the coverage of the search or a run that
 * violates a property or reaches the goal.
 */
export function exploredReport(explored: Explored, painter: Painter, columns: number): string {
  const { verdict, found, answer } = explored;
  if (answer != null) return answerReport(answer, explored, painter, columns);
  return stack([
    header(explored, painter, columns),
    verdictLine(verdict, exploredHeadline(explored), painter, columns),
    ...(found === null ? [] : foundBlocks(found, explored, painter, columns)),
    scope(explored, painter, columns),
    uncheckedLines(groupedByReason(explored.coverage.account ?? []).map(lineText), painter, columns),
    exploredNotes(explored).flatMap((note) => wrap(printable(note), columns)),
  ]);
}

/** A question has an answer instead of a verdict, unless the search could not settle it. */
function answerReport(answer: Answer, explored: Explored, painter: Painter, columns: number): string {
  const { verdict, searched, found, question, scenario } = explored;
  const isReached = found !== null && found.finding.property === question.goal;
  const artifacts = (searched?.possible ?? (isReached ? [explored] : [])).flatMap(({ artifact }) => artifact ?? []);
  const opensStart = found === null && artifacts.length === 0 && scenario.steps !== undefined;
  const isFromFile = scenario.artifact === undefined && Object.keys(scenario.overrides).length === 0;
  return stack([
    header(explored, painter, columns),
    ...answerBlocks(answer, painter, columns),
    isReached ? wrap(clocksSentence(found), columns) : [],
    artifacts.map((artifact) => `Reproduce: ${asInvoked(replayFileCommand(artifact))}`),
    opensStart && isFromFile ? [`To take steps by hand: ${invocation.program} view ${quoted(scenario.file)}`] : [],
    methodNotes(explored).flatMap((note) => wrap(printable(note), columns)),
    verdict === 'inconclusive' ? verdictLine(verdict, 'the answer is incomplete', painter, columns) : [],
  ]);
}

function header({ scenario, plan }: Explored, painter: Painter, columns: number): readonly string[] {
  const { protocol, nodes, bug, about } = scenario;
  const facts = [
    `${protocol.name} on ${plural(nodes.length, 'node')}`,
    ...(plan.commands.length > 0 ? [plural(plan.commands.length, 'client')] : []),
    ...(bug === null ? [] : [`planted bug ${bug.name}`]),
  ];
  return [
    ...hang(`${painter.bold(labelOf(scenario))}  `, [facts.join(' · ')]),
    ...(about === null ? [] : wrap(printable(about), columns).map(painter.dim)),
  ];
}

/** Returns the summary sentence that follows the verdict. */
export function exploredHeadline(explored: Explored): string {
  if (explored.answer != null) return printable(explored.answer.answer);
  return explored.found === null ? coveredSentence(explored) : foundSentence(explored.found, explored);
}

function coveredSentence({ coverage, question, endedBy, unconfirmed }: Explored): string {
  if (unconfirmed !== null) return `${unconfirmed} cannot be checked by exploration`;
  const { isComplete, covered, states, unchecked, assumptions } = coverage;
  const gaps = unchecked.length === 0 ? '' : ', but not everything was checked';
  if (isComplete && states === 1) return 'nothing can happen within these budgets';
  if (isComplete) {
    const claim = gaps || (assumptions.length === 0 ? ': every state was tried' : ', under the assumptions below');
    return `no violation in any order of events${claim}`;
  }
  const why = endedBy === null ? '' : `; ended by ${endedBy}`;
  if (covered < 0) {
    return `the search did not finish the runs ${question.by === 'steps' ? 'of 1 step' : 'without deviations'}${why}`;
  }
  const runs = question.by === 'steps' ? `runs of up to ${plural(covered, 'step')}` : runsWith(covered);
  return `no violation in ${runs}${gaps}${why}`;
}

function runsWith(deviations: number): string {
  return deviations === 0 ? 'runs without deviations' : `runs with up to ${plural(deviations, 'deviation')}`;
}

function isOfWalk({ finding }: FoundRun, { question }: Explored): boolean {
  return question.walks !== undefined && finding.path.length === 0;
}

function foundSentence(found: FoundRun, explored: Explored): string {
  const { finding, schedule, deviations } = found;
  if (isOfWalk(found, explored)) return `after ${plural(schedule.steps.length, 'step')} of a random walk`;
  if (finding.path.length === 0 && explored.scenario.steps !== undefined) return 'before the search begins';
  const among =
    deviations === null ? '' : deviations === 0 ? ' without deviations' : ` with ${plural(deviations, 'deviation')}`;
  return `after ${plural(finding.path.length, 'step')}${among}`;
}

function foundBlocks(found: FoundRun, explored: Explored, painter: Painter, columns: number): Blocks {
  const { scenario, artifact } = explored;
  const { finding, played } = found;
  const { result, record } = played;
  const { leaderRole } = scenario.protocol;
  const notation = notationOf(scenario);
  const trace = record?.trace ?? [];
  const violation = result.violations.find(({ property }) => property === finding.property);
  const options = { painter, columns: columns - 2, leaderRole, notation, verbose: false };
  const counterexample =
    violation === undefined
      ? [formatTimeline(trace, { ...options, violations: [] }).split('\n')]
      : violationBlocks(
          violation,
          { ...diagnose(trace, violation, [], leaderRole, notation), decisive: null },
          painter,
          columns,
        );
  return [
    ...counterexample,
    wrap(clocksSentence(found), columns),
    artifact === null ? [] : [`Reproduce: ${asInvoked(replayFileCommand(artifact))}`],
  ];
}

function clocksSentence({ schedule, played: { overtaken } }: FoundRun): string {
  if (schedule.clocks !== 'true')
    return "This run needs skewed clocks: a node's clock advances only when one of its timers fires.";
  if (overtaken === null) return 'This run is possible with accurate clocks.';
  const timer = `${printable(overtaken.timer)} of ${printable(overtaken.node)}`;
  return `This run needs a late timer: ${timer} was due at ${instant(overtaken.dueUs)}, before a timer that fired.`;
}

/** Formats the report for a replayed schedule. */
export function playedReport(
  {
    scenario,
    schedule,
    result,
  }: { readonly scenario: Scenario; readonly schedule: Schedule; readonly result: RunResult },
  painter: Painter,
  columns: number,
): string {
  const [violation] = result.violations;
  const label = `${labelOf(scenario)}  a schedule of ${plural(schedule.steps.length, 'step')}`;
  const shown = outcomeOfSchedule(result, resultOfSeed(scenario, result));
  const caveat = shown.verdict === result.verdict ? '' : `; ${shown.reasons.join('; ')}`;
  return stack([
    verdictLine(shown.verdict, label + caveat, painter, columns),
    ...(violation === undefined ? [] : violationBlocks(violation, null, painter, columns)),
  ]);
}

/** Describes the size of the search and its budgets. */
function scope(explored: Explored, painter: Painter, columns: number): readonly string[] {
  const { coverage, found, scenario } = explored;
  const { allowed, never } = budgetsInWords(explored, scenario);
  const row = (label: string, pieces: readonly string[]) =>
    pieces.length === 0
      ? []
      : hang(
          painter.dim(label.padEnd(10)),
          flow(
            pieces.map((piece) => printable(piece)),
            ' · ',
            columns - 10,
          ),
        );
  return [
    ...row('tried', [
      ...(coverage.walked === undefined ? [] : [`${withCommas(coverage.walked)} steps of random walks`]),
      plural(coverage.states, 'state'),
      ...(coverage.replayed === 0 || coverage.fallback !== null || found !== null
        ? []
        : [`${withCommas(coverage.replayed)} paths replayed on fresh nodes`]),
    ]),
    ...row('in turn', inTurnInWords(explored)),
    ...row('commands', commandsInWords(explored)),
    ...row('allowed', allowed),
    ...row('never', [...never, ...unsentOperations(explored)]),
  ];
}

function inTurnInWords({ coverage: { inTurn } }: Explored): readonly string[] {
  if (inTurn === undefined || inTurn.commands.length === 0) return [];
  const { commands, covered, isComplete } = inTurn;
  const names = [...new Set(commands.map(({ f }) => f))].join(', ');
  const runs = isComplete ? 'all runs' : covered < 0 ? 'some runs' : runsWith(covered);
  return [`${plural(commands.length, 'command')} of one client (${names})`, runs];
}

/** Lists what each client of the search sends. They follow the clients of the scenario's steps. */
function commandsInWords({ plan, scenario }: Explored): readonly string[] {
  const first = clientsIn(scenario.steps) + 1;
  return plan.commands.flatMap((own, index) =>
    own.map((command, at) => `${at === 0 ? `c${first + index}:` : 'then'} ${requestInWords({ ...command })}`),
  );
}

/** Lists the workload's operations that the commands omit. The requests of steps may contain any of them. */
function unsentOperations({ plan, coverage, scenario: { clients, steps } }: Explored): readonly string[] {
  if (clients.workload === null || !hasCommands(plan) || clientsIn(steps) > 0) return [];
  const sent = [...plan.commands.flat(), ...(coverage.inTurn?.commands ?? [])].map(({ f }) => f);
  return Object.keys(clients.workload.mix)
    .filter((f) => !sent.includes(f))
    .map((f) => `the operation ${f}`);
}

/**
 * Describes how much of a restricted subset of the runs the search covered. This description is printed if the full
 * search covered very little.
 */
function partSentence({ runs, covered, isComplete }: PartCovered): string {
  return `No violation in ${isComplete ? 'any run' : runsWith(covered)} in which ${runs}.`;
}

function methodNotes({ coverage: { fallback } }: Explored): readonly string[] {
  return fallback === null ? [] : [`The search used re-execution, which is much slower: ${fallback}.`];
}

/** Returns notes on the limitations of the result, with one paragraph per note. */
function exploredNotes(explored: Explored): readonly string[] {
  const { coverage, found, unconfirmed, scenario, question, plan } = explored;
  const { covered, isComplete, part, unchecked, assumptions, isUnanswered } = coverage;
  const method = methodNotes(explored);
  if (found !== null) return method;
  if (unconfirmed !== null) {
    const why = `The search saw a violation of ${unconfirmed} that a replay did not reproduce. The property may depend on time or on a module variable.`;
    return [
      `${why} To explore the other properties, remove ${unconfirmed} from 'expect.always'. Check ${unconfirmed} with a sweep instead.`,
    ];
  }
  const hasNoProperty = question.goal === null && scenario.expect.isUnchecked && scenario.expect.never.length === 0;
  const { countedRole } = scenario.protocol;
  const counted = scenario.nodes.filter(({ role }) => countedRole === undefined || role === countedRole);
  const fewer = counted.length > 3 ? 'use --set nodes=3, or allow fewer' : 'allow fewer';
  // Smaller budgets do not help if the walks have left no time for the search.
  const isShallow = coverage.states > 0 && covered < 1 && !isComplete;
  return [
    ...method,
    ...(part !== null && !isComplete ? [partSentence(part)] : []),
    ...(isShallow ? [`To search deeper, ${fewer} commands and timers under 'explore'.`] : []),
    ...(isUnanswered ? ['No operation completed in any run. Allow more timers to fire, or search for longer.'] : []),
    ...(hasNoProperty ? ['No property is checked: the search can find only exceptions.'] : []),
    ...(coverage.warnings ?? []).map((warning) => `Warning: ${warning}.`),
    ...assumptions.map((assumption) => `Assumed: ${assumption}.`),
    ...unchecked.map((gap) => `Not checked: ${gap}.`),
    ...(unchecked.length > 0 && plan.allowUnchecked !== true
      ? ['Check these with `splitbrain run`. To accept the rest of the result, set explore.allowUnchecked to true.']
      : []),
  ];
}
