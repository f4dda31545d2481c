import { totalmem } from 'node:os';
import { invocation } from '../../../core/base/text/commands.ts';
import { nearest } from '../../../core/base/text/nearest.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { Answer } from '../../../core/scenario/sections/examples/answer.ts';
import { verdictOfFact } from '../../../core/verdicts/verdicts.ts';
import { OutputError } from '../../../io/write-all.ts';
import { parseInteger } from '../../../operations/jobs/seeds/seeds.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { parseChanges } from '../../../operations/load/changes.ts';
import { onlySubject, type ScenarioInput, selectScenarios } from '../../../operations/load/select.ts';
import { budgetMsOf, type CommonOptions, type TimeBudget } from '../../../operations/options.ts';
import {
  artifactNames,
  artifactOf,
  artifactPath,
  type OutputOptions,
  outputDirOf,
  writeArtifact,
} from '../../../operations/store/formats/artifact.ts';
import { type WorkerPool, withPool } from '../../../operations/workers/pool.ts';
import { Stop, type StopReason } from '../../../operations/workers/stop.ts';
import { labelOf } from '../../../report/label.ts';
import { plainPainter } from '../../../report/painter.ts';
import { goalOf } from '../answer-question.ts';
import { answerOf } from '../goals/answer-of.ts';
import { stateGoalOf } from '../goals/state-goal.ts';
import { verdictOfSearch } from '../goals/verdict.ts';
import type { ExploreEnd, ExploreState } from '../job.ts';
import { type Explored, exploredHeadline, exploredReport } from '../report.ts';
import type { FoundRun, Outcome, SearchedOutcomes } from '../result.ts';
import { AN_OUTCOME, type Question, THE_STATE, twoLeaders } from '../search/search-goal.ts';
import { exploreJobs } from './jobs.ts';

/** The progress of an exploration. */
export interface ExploreProgress {
  readonly states: number;
  /** The current search depth, in deviations or steps. */
  readonly depth: number;
  /** The resident memory of the search. */
  readonly bytes: number;
}

/** Options of `explore`. */
export interface ExploreOptions extends CommonOptions, OutputOptions {
  /** Searches runs with up to this many deviations from the default schedule. Default: no limit. */
  readonly maxDeviations?: number | string | undefined;
  /** Searches all runs of up to this many steps instead, shortest first. */
  readonly steps?: number | string | undefined;
  /** Searches for a run that reaches this coverage mark, `two-leaders` or a state such as `n1.log=[3]`, instead of a violation. */
  readonly reach?: string | undefined;
  /** Lists who can be the next leader, which values can be chosen, or how a transaction can end. */
  readonly outcomes?: boolean | undefined;
  /** First spends this many steps on random walks, which reach deeper than the search but prove nothing. */
  readonly walks?: number | string | undefined;
  /** Default: one minute. */
  readonly timeBudget?: TimeBudget | undefined;
  /**
   * The memory limit, as a number of bytes or a size such as `'500MB'`. Default: 4 GB, or half of the machine's or
   * container's memory if that is less.
   */
  readonly memory?: number | string | undefined;
  /** Writes the run that was found to `outputDir`, for `replay`. */
  readonly writeArtifact?: boolean | undefined;
  readonly onProgress?: ((progress: ExploreProgress) => void) | undefined;
}

/** The result of `explore`. */
export interface ExploreResult extends Pick<Explored, 'verdict' | 'question' | 'found' | 'unconfirmed' | 'artifact'> {
  readonly name: string;
  readonly file: string;
  /** The answer, its reason and its assumptions, unless the search was for a violation. */
  readonly answer?: Answer;
  /** With the option `outcomes`, the possible outcomes that were found. */
  readonly outcomes?: readonly Outcome[];
  /** The outcomes that cannot occur first, within the budgets. This list is empty unless the search was complete. */
  readonly impossible?: readonly string[];
  /** Null if the search ended before it had an initial state. */
  readonly coverage: Explored['coverage'] | null;
  readonly stopped: StopReason | 'memory' | null;
  /** The reason why the worker was lost, such as a handler that never returns. */
  readonly lost: string | null;
  /** The report that `splitbrain explore` prints. */
  readonly text: string;
}

/** A large search can spend seconds in garbage collection before it sees a stop request. */
const GRACE_MS = 5000;

const ENDED_BY = { interrupt: 'Ctrl-C or another signal', budget: '--time-budget', memory: '--memory' } as const;

/**
 * Runs bounded model checking on one scenario. The result always states what the search covered, even if it ended
 * early.
 */
export async function explore(input: ScenarioInput, options: ExploreOptions = {}): Promise<ExploreResult> {
  const { format, headline: _, ...result } = await exploreUnformatted(input, options);
  return { ...result, text: format(options.painter ?? plainPainter, 80) };
}

/** The variant of `explore` for the command line, where each reporter chooses its own colours and width. */
export async function exploreUnformatted(input: ScenarioInput, options: ExploreOptions) {
  const asked = { ...questionOf(options), ...walksOf(options) };
  // An invalid output directory must be rejected before the search starts.
  outputDirOf(options);
  const maxBytes = bytesOf(options.memory);
  const changes = parseChanges(withStateToReach(options));
  using stop = new Stop(options.signal, budgetMsOf(options.timeBudget ?? '1m'));
  return await withPool(options.pool, { size: 1 }, async (pool) => {
    // Loading may run the user's nodes. In the worker of the search, that would hide a change to a module variable.
    const selection = await selectScenarios(input, changes, { ...options, pool: undefined });
    const subject = onlySubject(selection, 'explore');
    const question = withGoalOf(subject, asked);
    refuseUnexplorable(subject, question);
    if (question.walks !== undefined && goalOf(subject.scenario) !== null)
      options.onWarning?.("note: --walks looks only for violations. To search for 'explore.reach', omit --walks.");
    return resultOf(subject, question, await search(subject, question, { pool, stop, maxBytes }, options), options);
  });
}

interface Searched extends Pick<ExploreResult, 'stopped' | 'lost'> {
  readonly state: Omit<ExploreEnd, 'stop'> | null;
}

async function search(
  subject: Subject,
  question: Question,
  { pool, stop, maxBytes }: { readonly pool: WorkerPool; readonly stop: Stop; readonly maxBytes: number },
  { onProgress }: ExploreOptions,
): Promise<Searched> {
  let latest = null as ExploreState | null;
  const end = await pool.run(exploreJobs.explore, subject, question, {
    signal: stop.signal,
    graceMs: GRACE_MS,
    maxBytes,
    onUpdate: (state, bytes) => {
      latest = state;
      onProgress?.({ states: state.coverage.states, depth: state.depth, bytes });
    },
  });
  if (end.kind === 'done') {
    const cause = end.result.stop;
    return { state: end.result, stopped: cause === 'aborted' ? stop.reason : cause, lost: null };
  }
  const state = latest && { ...latest, found: null, unconfirmed: null };
  if (end.kind === 'stopped') return { state, stopped: stop.reason ?? 'interrupt', lost: null };
  // With a built-in protocol, only the search itself can exhaust the heap, so the coverage reached so far is a valid
  // result.
  if (end.isOutOfMemory && !subject.isUserCode) return { state, stopped: 'memory', lost: null };
  return { state, stopped: stop.reason, lost: end.reason };
}

async function resultOf(subject: Subject, question: Question, searched: Searched, options: ExploreOptions) {
  const { scenario } = subject;
  const { state, stopped, lost } = searched;
  const endedBy = lost?.split('\n')[0] ?? (stopped === null ? null : ENDED_BY[stopped]);
  const { found = null, unconfirmed = null, coverage = null } = state ?? {};
  // A budget is part of the question, but an interruption is not, so it can never lead to a pass.
  const isCutShort = lost !== null || (stopped === 'interrupt' && found === null && coverage?.isComplete !== true);
  const verdict =
    state === null || isCutShort ? verdictOfFact('search-incomplete') : verdictOfSearch({ ...state, question });
  const artifact =
    found &&
    (await keep(
      found,
      found.finding.property !== question.goal ? 'explored' : `reached-${question.goal}`,
      subject,
      options,
    ));
  const outcomes = state?.searched && (await withArtifacts(state.searched, subject, options));
  const name = labelOf(scenario);
  const answer = state && answerOf({ ...state, question, verdict }, scenario, endedBy);
  const explored = state && { ...state, scenario, question, verdict, endedBy, artifact, searched: outcomes, answer };
  const headline =
    explored === null ? `${name}  nothing was explored; ended by ${endedBy}` : exploredHeadline(explored);
  const format: (painter: typeof plainPainter, columns: number) => string = (painter, columns) =>
    explored === null ? `◌ INCONCLUSIVE  ${headline}` : exploredReport(explored, painter, columns);
  return {
    headline,
    name,
    file: scenario.file,
    verdict,
    question,
    coverage,
    found,
    unconfirmed,
    artifact,
    stopped,
    lost,
    format,
    ...(answer && { answer }),
    ...(question.goal === AN_OUTCOME && {
      outcomes: outcomes?.possible.map(({ outcome, schedule, artifact }) => ({ outcome, schedule, artifact })) ?? [],
      impossible: outcomes?.isComplete ? outcomes.others : [],
    }),
  };
}

async function withArtifacts(
  searched: SearchedOutcomes,
  subject: Subject,
  options: ExploreOptions,
): Promise<SearchedOutcomes> {
  const possible = [];
  // The files are numbered, because an outcome may be any text.
  for (const [index, run] of searched.possible.entries())
    possible.push({ ...run, artifact: await keep(run, `outcome-${index + 1}`, subject, options) });
  return { ...searched, possible };
}

async function keep(
  { schedule, played }: Pick<FoundRun, 'schedule' | 'played'>,
  suffix: string,
  { scenario, source }: Subject,
  { onWarning, outputDir, writeArtifact: isWanted }: ExploreOptions,
): Promise<string | null> {
  if (!isWanted) return null;
  const what = suffix.replace(/[^A-Za-z0-9.]+/g, '-');
  const path = artifactPath(outputDirOf({ outputDir }), `${artifactNames([scenario]).get(scenario)!}-${what}`);
  try {
    await writeArtifact(
      path,
      { ...artifactOf(scenario, source, played.result, true), kind: 'schedule', schedule },
      scenario,
    );
    return path;
  } catch (error) {
    if (!(error instanceof OutputError)) throw error;
    onWarning?.(`note: ${error.message}`);
    return null;
  }
}

function questionOf({ maxDeviations, steps, reach, walks, outcomes }: ExploreOptions): Question {
  if (outcomes && (reach ?? walks ?? maxDeviations) !== undefined) {
    throw new UsageError(
      '--outcomes cannot be combined with --reach, --walks or --max-deviations.',
      "To limit the search, use --steps or the budgets under 'explore'.",
    );
  }
  if (maxDeviations !== undefined && steps !== undefined) {
    throw new UsageError(
      '--max-deviations and --steps are mutually exclusive.',
      'They select different search orders.',
    );
  }
  const goal = outcomes ? AN_OUTCOME : isState(reach) ? THE_STATE : (reach ?? null);
  if (steps !== undefined) return { by: 'steps', most: parseInteger(String(steps), '--steps'), goal };
  if (outcomes) return { by: 'steps', most: Number.POSITIVE_INFINITY, goal };
  const most =
    maxDeviations === undefined ? Number.POSITIVE_INFINITY : parseInteger(String(maxDeviations), '--max-deviations');
  return { by: 'deviations', most, goal };
}

/** A state is written as `n1.log=[3]`, or as a map. */
function isState(reach = ''): boolean {
  return /^\{|^[\w-]+\.[\w.]+=/.test(reach);
}

/** A state in `--reach` sets `explore.reach`, so that it is validated with the scenario. */
function withStateToReach(options: ExploreOptions): ExploreOptions {
  const { reach = '', set = [] } = options;
  if (!isState(reach)) return options;
  const [, path, value = reach] = /^([\w.-]+)=(.*)/s.exec(reach) ?? [];
  const state = (path?.split('.') ?? []).reduceRight((inner, field) => `{ ${field}: ${inner} }`, value);
  return {
    ...options,
    set: Array.isArray(set) ? [...set, `explore.reach=${state}`] : { ...set, 'explore.reach': state },
  };
}

/** The scenario's goal applies unless a flag asks another question. */
function withGoalOf({ scenario }: Subject, question: Question): Question {
  if (question.goal !== null || question.walks !== undefined) return question;
  return { ...question, goal: goalOf(scenario) };
}

function walksOf({ walks, reach }: ExploreOptions): Pick<Question, 'walks'> {
  if (walks === undefined) return {};
  if (reach !== undefined)
    throw new UsageError('--walks and --reach are mutually exclusive.', 'Random walks look only for violations.');
  return { walks: parseInteger(String(walks), '--walks') };
}

function refuseUnexplorable({ scenario, source }: Subject, { goal }: Question): void {
  if (scenario.protocol.asyncPrograms !== undefined) {
    throw new UsageError(
      'Async programs cannot be explored, because a suspended function cannot be saved and restored.',
      `Search with random faults instead: ${invocation.program} hunt ${source.file}`,
    );
  }
  if (capabilitiesOf(scenario.protocol).runsExecutables) {
    throw new UsageError(
      'Programs cannot be explored, because their state cannot be saved and restored.',
      `Run seeds instead: ${invocation.program} run ${source.file}, or ${invocation.program} hunt ${source.file}`,
    );
  }
  const two = twoLeaders(scenario);
  const known = [...Object.keys(scenario.protocol.marks), ...(two === null ? [] : [two])];
  if (goal === null || known.includes(goal) || goal === AN_OUTCOME || stateGoalOf(goal, scenario) !== null) return;
  const close = nearest(goal, known);
  throw new UsageError(
    `${scenario.protocol.name} has no mark '${goal}'.`,
    close === null ? `Marks: ${known.join(', ') || 'none'}.` : `Did you mean '${close}'?`,
  );
}

const UNITS: Readonly<Record<string, number>> = { MB: 2 ** 20, GB: 2 ** 30 };

/** @param containerBytes the cgroup's memory limit; 0 or undefined if there is none */
export function bytesOf(memory: ExploreOptions['memory'], containerBytes = process.constrainedMemory()): number {
  if (memory === undefined)
    return Math.min(4 * 2 ** 30, totalmem() / 2, containerBytes / 2 || Number.POSITIVE_INFINITY);
  const match = /^(\d+(?:\.\d+)?)\s*([MG]B)$/i.exec(String(memory));
  const bytes = typeof memory === 'number' ? memory : Number(match?.[1]) * UNITS[match?.[2]?.toUpperCase() ?? '']!;
  if (bytes > 0) return bytes;
  throw new UsageError(`--memory takes a size such as 4GB or 500MB, not '${memory}'.`);
}
