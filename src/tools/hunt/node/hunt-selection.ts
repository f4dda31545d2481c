import { inBothForms, invocation } from '../../../core/base/text/commands.ts';
import { plural } from '../../../core/base/text/quantities.ts';
import { diagnosticOf, IN_REASON } from '../../../core/runner/facts/facts.ts';
import { commandVerdict, verdictOfFact, worstVerdict } from '../../../core/verdicts/verdicts.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { parseChanges } from '../../../operations/load/changes.ts';
import type { Selection } from '../../../operations/load/select.ts';
import { budgetMsOf } from '../../../operations/options.ts';
import { Corpus } from '../../../operations/store/corpus/corpus.ts';
import { regressionLines } from '../../../operations/store/corpus/keep.ts';
import { attemptText, describeRerun, NOTHING_RERUN } from '../../../operations/store/corpus/rerun.ts';
import type { WorkerPool } from '../../../operations/workers/pool.ts';
import { Stop } from '../../../operations/workers/stop.ts';
import { placeOf } from '../../../report/reporters/gate.ts';
import { quoted } from '../../../report/reproduce.ts';
import type { HuntResult } from '../generate/result.ts';
import { configurationsOf, discards } from './configurations.ts';
import { withDeniedWarnings } from './denied-warnings.ts';
import { type HuntOutcome, type HuntPlan, huntSubject, interruptionAfter } from './hunt-subject.ts';
import { type HuntOptions, limitsOf } from './options.ts';
import { stopsField } from './stops.ts';
import { huntTotalsOf } from './totals.ts';

/** The least number of seeds for each configuration. A seed of a real server or a costly library takes seconds. */
const DEFAULT_SEEDS = { usual: 1000, costly: 40 } as const;
/** The work that the configurations share by default. It takes a small protocol one to a few CPU minutes. */
const DEFAULT_WORK = 16_000_000;

/** Reruns the scenarios in the corpus, then runs a hunt, and combines the two results. */
export async function afterRegressions(
  targets: readonly string[],
  options: HuntOptions & { readonly pool: WorkerPool; readonly isGate?: boolean },
  search: (plan: HuntPlan) => Promise<HuntOutcome>,
): Promise<HuntOutcome> {
  const { pool, strict = false, signal, onWarning } = options;
  const corpus = options.corpus === undefined ? null : new Corpus(options.corpus, '--corpus');
  using stop = new Stop(signal);
  const plan = { pool, strict, corpus, targets, stop };
  const kept = (await corpus?.run(plan)) ?? NOTHING_RERUN;
  // The table of a gate already has a row for each regression that passes.
  const announced = kept.results.filter(({ verdict }) => !options.isGate || verdict !== 'pass');
  for (const line of regressionLines({ ...kept, results: announced })) onWarning?.(line);
  const texts = await describeRerun(kept, plan);
  const regressions = kept.results.map((each, index) => {
    const { file, bug } = each.scenario;
    const attempt = kept.attempts?.get(each);
    return {
      file,
      verdict: each.verdict,
      bug: bug?.name ?? null,
      text: attempt ? attemptText(attempt) : texts[index]!,
    };
  });
  const { result: found, ...ending } = await search(plan);
  const result = options.denyWarnings ? withDeniedWarnings(found) : found;
  const { verdict, isUnreliable } = commandVerdict([result, ...kept.results]);
  return {
    ...ending,
    result: { ...result, verdict, isUnreliable: isUnreliable || result.isUnreliable, regressions },
  };
}

/** Hunts each distinct configuration of some scenarios. Without a number of seeds, they share the time equally. */
export async function huntSelection(selection: Selection, plan: HuntPlan, options: HuntOptions): Promise<HuntOutcome> {
  const isSaved = (file: string) => plan.corpus?.holds(file) || plan.keep?.holds(file);
  const unsaved = selection.subjects.filter(({ source }) => !isSaved(source.file));
  const { configurations: hunted, skipped } = configurationsOf({ ...selection, subjects: unsaved });
  for (const { path } of parseChanges(options).overrides) {
    const names = hunted.filter((each) => discards(each, path)).map(({ sources }) => placeOf(sources[0]!.scenario));
    const which = names.length === hunted.length ? 'this hunt' : `the hunt of ${names.join(', ')}`;
    if (names.length > 0) options.onWarning?.(`note: --set ${path} has no effect on ${which}.`);
  }
  const untilMs = performance.now() + (budgetMsOf(options.timeBudget) ?? Number.POSITIVE_INFINITY);
  const outcomes: HuntOutcome[] = [];
  for (const [index, { subject, sources }] of hunted.entries()) {
    const hasDefaultSeeds = options.seeds === undefined && options.timeBudget === undefined;
    const seeds = hasDefaultSeeds ? DEFAULT_SEEDS.usual : options.seeds;
    const sharers = seeds === undefined ? hunted.length - index : 1;
    const budgetMs = Math.max(0, untilMs - performance.now()) / sharers;
    const ifCostly = () => limitsOf({ ...options, seeds: hasDefaultSeeds ? DEFAULT_SEEDS.costly : seeds });
    // A shard cannot know how much work the other shards take, and a time budget may be too short for all the work.
    const spendsWork = hasDefaultSeeds && options.shard === undefined && !options.isSignalTimed;
    const work = spendsWork ? DEFAULT_WORK / hunted.length : undefined;
    const limits = { ...limitsOf({ ...options, seeds }), budgetMs, work, ifCostly };
    const outcome = await huntSubject(subject, subject.source.file, limits, { ...plan, sources }, options);
    const { planned = limits.count } = outcome;
    const { run } = outcome.result.seeds;
    const isCutShort = seeds !== undefined && outcome.stopped !== null && (spendsWork || run < planned);
    // A budget of work may take more than the planned seeds, which are only its minimum.
    const extent = spendsWork
      ? `${plural(run, 'seed')}, before it had spent its budget`
      : `${run} of its ${planned} seeds`;
    const gaps = isCutShort
      ? [
          {
            message: `the hunt was stopped after ${extent}`,
            remedy: 'Allow more time, or ask for fewer seeds',
          },
        ]
      : [];
    if (seeds === undefined && outcome.stopped === 'interrupt') gaps.push(interruptionAfter(run));
    const { variant } = sources[0]!.scenario;
    const result = { ...withGaps(outcome.result, gaps), ...(variant !== null && { variant }) };
    outcomes.push({ ...outcome, result });
  }
  const configurations = outcomes.map(({ result }) => result);
  const result: HuntResult = {
    name: 'hunt',
    target: plan.targets.join(' '),
    ...huntTotalsOf(configurations),
    findings: configurations.flatMap(({ findings }) => findings),
    ...stopsField(configurations.flatMap(({ stops = [] }) => stops)),
    regressions: [],
    diagnostics: [],
    unreachedMarks: [],
    configurations,
    skipped,
  };
  const allSkipped = () => `nothing was hunted, because every scenario was skipped. ${remedyForSkipped(unsaved)}`;
  const gaps = [
    ...(hunted.length === 0 ? [{ message: inBothForms(allSkipped), remedy: IN_REASON }] : []),
    ...selection.emptyPaths.map((path) => ({
      message: `there is no scenario file in ${path}`,
      remedy: 'Correct the path',
    })),
  ];
  return {
    result: withGaps(result, gaps),
    stopped: outcomes.findLast(({ stopped }) => stopped !== null)?.stopped ?? null,
    isSaved: outcomes.every(({ isSaved }) => isSaved),
  };
}

/** Only `hunt` with a single scenario skips nothing, so the remedy spells out that command, also for `run --hunt`. */
function remedyForSkipped(subjects: readonly Subject[]): string {
  const scenario = subjects.find(({ scenario: { steps } }) => steps === undefined)?.scenario;
  if (scenario === undefined) return 'Select a scenario that can be hunted';
  const variant = scenario.variant === null ? '' : ` --variant ${quoted(scenario.variant)}`;
  return `To hunt one of them anyway: ${invocation.program} hunt ${quoted(scenario.file)}${variant}`;
}

/** A hunt that did less than it was asked to do cannot pass. */
function withGaps(
  result: HuntResult,
  gaps: readonly { readonly message: string; readonly remedy: string }[],
): HuntResult {
  if (gaps.length === 0) return result;
  const added = gaps.map((gap) => diagnosticOf({ kind: 'seeds-not-run', ...gap }));
  const verdict = worstVerdict([result.verdict, verdictOfFact('seeds-not-run')]);
  return { ...result, verdict, diagnostics: [...result.diagnostics, ...added] };
}
