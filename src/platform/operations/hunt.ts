import { DEFAULT_PROFILE } from '../../jobs/hunt/profile.js';
import { type HuntResult, SEEDS_PER_SCENARIO, seedsPerScenario } from '../../jobs/hunt/result.js';
import type { GeneratorSettings } from '../../jobs/hunt/scenario-generator.js';
import { huntSeeds } from '../../jobs/hunt/shards.js';
import { type Failure, HuntTally } from '../../jobs/hunt/tally.js';
import { lostSeedsDiagnostic } from '../../jobs/seeds/collector.js';
import { atLeastOne, type Shard } from '../../jobs/seeds/seeds.js';
import type { Changes, Subject } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import { hostOf } from '../../protocols/kit/host.js';
import { huntText } from '../../report/hunt.js';
import { plainPainter } from '../../report/painter.js';
import { quoted } from '../../report/reproduce.js';
import { commandVerdict, scenarioVerdict } from '../../runner/verdict.js';
import { isProtocolFile } from '../../scenario/registry.js';
import { Corpus } from '../corpus/corpus.js';
import { type FindingsPlan, findingsOf, saveArtifact, worthShrinking } from '../corpus/findings.js';
import { readPosition, START, savePosition } from '../corpus/hunt-state.js';
import { regressionLine } from '../corpus/keep.js';
import { describeRerun, NOTHING_RERUN, type RerunPlan } from '../corpus/rerun.js';
import { bundledFile } from '../files/bundled-paths.js';
import { OutputError } from '../files/write-all.js';
import { type OutputOptions, outputDirOf } from '../formats/artifact.js';
import { buildIdentity, type Identity, identityOf } from '../formats/identity.js';
import { parseChanges } from '../load/changes.js';
import { loadProtocol } from '../load/load-protocol.js';
import { protocolsNamedIn } from '../load/protocols.js';
import { onlySubject, pathOrSource, type ScenarioInput, selectScenarios } from '../load/select.js';
import { withPool } from '../pool/pool.js';
import { Stop, type StopReason } from '../pool/stop.js';
import { runScenarios } from '../sweeps/run-scenarios.js';
import { discardingStore } from '../sweeps/run-spool.js';
import { shardOf } from '../sweeps/shard.js';
import { budgetMsOf, type CommonOptions, jobsOf, type TimeBudget } from './options.js';

/** Options of `hunt`. */
export interface HuntOptions extends CommonOptions, OutputOptions {
  /** The wall-clock limit, including shrinking. Default: one minute, or no limit if `seeds` is given. */
  readonly timeBudget?: TimeBudget | undefined;
  /** The total number of seeds to run across all shards. */
  readonly seeds?: number | string | undefined;
  /** The shard to run, in the same format as for `run`. No two shards run the same seed. */
  readonly shard?: string | undefined;
  /** An id that the report records, so that shards of different runs cannot be merged. */
  readonly runId?: string | undefined;
  /** The string that seeds the scenario generator. A different name produces different scenarios. Default: `'1'`. */
  readonly name?: string | undefined;
  /** The version of the scenario generator. Version 1 has only one-off faults, and never changes. Default: 2. */
  readonly generator?: number | string | undefined;
  /**
   * A directory that stores the findings and the position of the hunt. The scenarios already stored there run first.
   */
  readonly corpus?: string | undefined;
  /** Writes failing seeds to `outputDir`. If there is no corpus, the findings are written there too. */
  readonly writeArtifacts?: boolean | undefined;
  /** Stops at the first failing seed. */
  readonly bail?: boolean | undefined;
  /** Default: 20, where the seeds in which a program exits for the same cause count as one. */
  readonly maxFailures?: number | string | undefined;
  readonly strict?: boolean | undefined;
  /**
   * The number of seeds that may run in parallel. Results do not depend on this number. Default: the number of CPUs
   * that this process may use.
   */
  readonly jobs?: number | string | undefined;
  readonly onProgress?: ((progress: HuntProgress) => void) | undefined;
}

/** The progress of a hunt. */
export interface HuntProgress {
  readonly phase: 'search' | 'shrink';
  readonly scenario: string;
  readonly done: number;
  /**
   * During the search, this is the number of failing seeds. After the search, it is the number of failures that are
   * being shrunk.
   */
  readonly failed: number;
  /** The time that remained when this progress was reported, or null if there is no time limit. */
  readonly leftMs: number | null;
}

/** The result of `hunt`. */
export interface HuntReport extends HuntResult {
  readonly stopped: StopReason | null;
  /** A hash of splitbrain's own code. */
  readonly build: string | null;
  readonly runId: string | null;
  readonly identity: Identity;
  /** `flags` are the options that all shards must have in common. */
  readonly shard: { readonly index: number; readonly of: number; readonly flags: string } | null;
  /** False if the position of the hunt could not be written to the corpus. */
  readonly isSaved: boolean;
  /** The report that `splitbrain hunt` prints. */
  readonly text: string;
}

/**
 * The fraction of the time budget that is reserved for shrinking once a seed has failed, and the minimum reserved time.
 */
const SHRINKING = { fraction: 0.3, leastMs: 3000 } as const;

/**
 * Fuzzes a protocol with generated scenarios, and shrinks each kind of failure. Writes no files unless `corpus` or
 * `writeArtifacts` is given. If `signal` fires during the search, the failures found so far are shrunk for a few more seconds.
 *
 * @param target the name or file of a protocol, or a scenario whose fields stay fixed
 */
export async function hunt(target: ScenarioInput, options: HuntOptions = {}): Promise<HuntReport> {
  const { name = '1', strict = false, writeArtifacts = false, signal, onWarning } = options;
  const shard = shardOf(options.shard);
  const generatorFlags = generatorVersionOf(options) === 1 ? ['--generator 1'] : [];
  const limits = limitsOf(options, shard);
  const outputDir = writeArtifacts ? outputDirOf(options) : null;
  const changes = parseChanges(options);
  const corpus = options.corpus === undefined ? null : new Corpus(options.corpus, '--corpus');
  const given = pathOrSource(target);
  const label = typeof given === 'string' ? given : given.file;
  const isProtocol = typeof given === 'string' && !/\.ya?ml$/i.test(given) && !(await isBundledScenario(given));
  const input = isProtocol ? await scenarioFor(given) : given;
  return withPool(options.pool, { size: jobsOf(options.jobs, options.pool), isLongRunning: true }, async (pool) => {
    const subject = onlySubject(await selectScenarios(input, changes, { ...options, pool }), 'hunt');
    const origin = { build: buildIdentity(), runId: options.runId ?? null, identity: await identityOf(subject) };
    // The first shard shares its key in the corpus with an unsharded hunt, because both run the same seeds.
    const part = shard === null || shard.index === 1 ? [] : ['--shard', shard.index];
    const key = [subject.scenario.name, name, ...generatorFlags, ...flagsOf(changes), ...part].join(' ');
    const before = corpus === null ? START : readPosition(corpus, key);
    const plan = { pool, strict, stop: new Stop(signal) };
    try {
      const kept = (await corpus?.run(plan)) ?? NOTHING_RERUN;
      for (const result of kept.results) onWarning?.(regressionLine(result));
      const keptTexts = await describeRerun(kept, plan);
      const { tally, lost, reported, stopped, endMs, settings } = await search(
        subject,
        limits.offset + before.next,
        limits,
        plan,
        options,
      );
      const failures = [...tally.failures, ...lost];
      const chosen = worthShrinking(failures);
      const causes = failures.flatMap(({ cause }) => cause ?? []);
      const soonMs = performance.now() + SHRINKING.leastMs;
      const untilMs = signal?.aborted ? soonMs : Math.max(soonMs, endMs);
      const { seeds } = tally;
      const progress = { scenario: subject.scenario.name, done: seeds.run, failed: chosen.length };
      if (chosen.length > 0) options.onProgress?.({ phase: 'shrink', ...progress, leftMs: timeUntil(untilMs) });
      const saving: FindingsPlan = {
        ...plan,
        subject,
        settings,
        command: [
          'splitbrain hunt',
          quoted(label),
          ...(name === '1' ? [] : ['--name', quoted(name)]),
          ...generatorFlags,
          ...flagsOf(changes),
        ].join(' '),
        corpus: corpus ?? (outputDir === null ? null : new Corpus(outputDir, null)),
        outputDir,
        untilMs,
        signal: signal?.aborted ? undefined : signal,
        onWarning,
      };
      const findings = await findingsOf(chosen, saving);
      const undecided = tally.firstUndecided && (await saveArtifact(tally.firstUndecided, saving));
      const tried = seeds.run + lost.length;
      const marks = [...before.marks, ...tally.marks];
      const position = { next: before.next + tried - (tried % SEEDS_PER_SCENARIO), marks };
      const isSaved = corpus === null || (await attempt(savePosition(corpus, key, position), options));
      const diagnostics = [...reported, ...tally.diagnostics].map((each) =>
        each.code === 'undecided' && undecided !== null
          ? { ...each, message: `${each.message}. To see that seed: splitbrain replay ${quoted(undecided)}` }
          : each,
      );
      const own = scenarioVerdict({ seeds: { ...seeds, planned: tried }, expectations: [], diagnostics });
      const { verdict, isUnreliable } = commandVerdict([{ verdict: own, diagnostics }, ...kept.results]);
      const result: HuntResult = {
        name: subject.scenario.name,
        target: label,
        verdict,
        isUnreliable,
        seeds: { ...seeds, lost: lost.length, earlier: before.next - 1 },
        generatedScenarios: Math.ceil(tried / seedsPerScenario(subject.scenario.protocol, settings)),
        evidence: tally.evidence,
        failures: counted(failures.map(({ property }) => property)),
        ...(causes.length > 0 && { causes: counted(causes) }),
        findings,
        regressions: kept.results.map(({ scenario: { file, bug }, verdict: each }, index) => {
          return { file, verdict: each, bug: bug?.name ?? null, text: each === 'pass' ? '' : keptTexts[index]! };
        }),
        diagnostics,
        unreachedMarks: Object.keys(subject.scenario.protocol.marks).filter(
          (mark) => tried > 0 && !marks.includes(mark),
        ),
      };
      const flags = [
        `--name ${quoted(name)}`,
        ...generatorFlags,
        ...flagsOf(changes),
        ...(options.seeds === undefined ? [] : [`--seeds ${options.seeds}`]),
        ...(strict ? ['--strict'] : []),
        ...(corpus === null ? [] : ['--corpus']),
      ].join(' ');
      return {
        ...result,
        ...origin,
        shard: shard && { ...shard, flags },
        stopped,
        isSaved,
        text: `${huntText(result, options.painter ?? plainPainter, 80)}\n`,
      };
    } finally {
      plan.stop.release();
    }
  });
}

function generatorVersionOf({ generator = 3 }: HuntOptions): number {
  if (['1', '2', '3'].includes(String(generator))) return Number(generator);
  throw new UsageError(`--generator takes 1, 2 or 3, not '${generator}'.`);
}

function limitsOf({ seeds, bail, maxFailures = 20, timeBudget, corpus }: HuntOptions, shard: Shard | null) {
  const budgetMs = budgetMsOf(timeBudget ?? (seeds === undefined ? '1m' : undefined)) ?? Number.POSITIVE_INFINITY;
  return {
    ...huntSeeds(seeds === undefined ? null : atLeastOne(String(seeds), '--seeds'), shard, corpus !== undefined),
    maxFailures: bail ? 1 : atLeastOne(String(maxFailures), '--max-failures'),
    budgetMs,
  };
}

/** Runs generated scenarios until a limit is reached. */
async function search(
  subject: Subject,
  first: number,
  { count, maxFailures, budgetMs }: ReturnType<typeof limitsOf>,
  { pool, strict }: RerunPlan,
  options: HuntOptions,
) {
  const { name = '1', signal, onProgress, onWarning } = options;
  const tally = new HuntTally(subject.scenario, subject.document);
  const untilMs = performance.now() + budgetMs;
  const reserveMs = Math.max(budgetMs * SHRINKING.fraction, Math.min(budgetMs / 2, SHRINKING.leastMs));
  const isTimed = Number.isFinite(budgetMs);
  const stop = new Stop(signal, isTimed ? budgetMs : null);
  const searching = new Stop(undefined, isTimed ? budgetMs - reserveMs : null);
  const skipsRepeats = hostOf(subject.scenario.protocol).isSlow && !options.bail && options.maxFailures === undefined;
  const isFull = () => (skipsRepeats ? tally.distinctFailures : tally.failures.length) >= maxFailures;
  const stopIfDue = () => {
    if (isFull() || (tally.failures.length > 0 && searching.reason !== null)) stop.expire();
  };
  void searching.when.then(stopIfDue);
  try {
    // If the protocol crashes or hangs during the probe, continue with the default profile. The seeds will then fail in
    // the same way and report the cause.
    const probed =
      generatorVersionOf(options) === 1 ? null : await pool.run('probe', subject, null, { signal: stop.signal });
    const settings: GeneratorSettings = {
      name,
      variesWorkload: generatorVersionOf(options) === 3,
      profile: probed && (probed.kind === 'done' ? probed.result : DEFAULT_PROFILE),
    };
    const sweep = { subject, seeds: { ranges: [{ first, last: first + count - 1 }], partial: true } };
    const outcome = await runScenarios([sweep], {
      stop,
      pool,
      strict,
      maxFailures: skipsRepeats ? Number.POSITIVE_INFINITY : maxFailures,
      jobs: pool.size,
      hunt: settings,
      record: false,
      checkDeterminism: false,
      createStore: () => discardingStore,
      onRun: ({ name: scenario }, run) => {
        // Ignore runs that were in flight when the limit was reached. Counting those runs would make the result depend
        // on the number of workers.
        if (isFull()) return;
        tally.add(run);
        onProgress?.({
          phase: 'search',
          scenario,
          done: tally.seeds.run,
          failed: tally.seeds.failed,
          leftMs: timeUntil(untilMs),
        });
        stopIfDue();
      },
    });
    // If the hunt was stopped while the probe hung, report the hang here, because no seed has run.
    const lostInProbe =
      probed?.kind === 'lost' && stop.reason !== null && tally.seeds.run + outcome.lost.length === 0
        ? [{ scenario: subject.scenario, seeds: [first], reason: `${probed.reason} (in the probe before this seed)` }]
        : [];
    const lost = [...outcome.lost, ...lostInProbe].flatMap(({ seeds: each, reason }) =>
      each.map((seed): Failure => ({ property: 'lost-seed', message: reason, seed, run: null })),
    );
    // Only the diagnostics are used. The rest of this result is meaningless, because it checks runs of generated
    // scenarios against the expectations of the fixed scenario.
    const reported = [...(outcome.results[0]?.diagnostics ?? []), ...lostInProbe.map(lostSeedsDiagnostic)].filter(
      ({ code }) => code === 'lost-seeds' || code === 'nondeterminism',
    );
    for (const text of [outcome.divergence, outcome.doubt]) if (text !== null) onWarning?.(text);
    return { tally, lost, reported, settings, endMs: untilMs, stopped: isFull() ? null : stop.reason };
  } finally {
    stop.release();
    searching.release();
  }
}

/** A scenario that names only the protocol. */
async function scenarioFor(protocol: string): Promise<ScenarioInput> {
  const isPath = /^\.{0,2}\//.test(protocol);
  if (isPath && !/\.[cm]?[jt]s$/.test(protocol)) {
    throw new UsageError(`${protocol} is not a protocol file.`, 'To hunt a program, name the scenario that runs it.');
  }
  const { name } = await loadProtocol(protocol);
  const use = isProtocolFile(protocol) && !isPath ? `./${protocol}` : protocol;
  return { file: 'hunt.yaml', text: `scenario: ${name}-hunt\nprotocol: { use: ${JSON.stringify(use)} }\n` };
}

/** If a name matches both a protocol and a bundled scenario, the protocol takes precedence. */
async function isBundledScenario(name: string): Promise<boolean> {
  return bundledFile(name) !== null && (await protocolsNamedIn([name])).every((protocol) => protocol.name !== name);
}

/**
 * Formats the scenario changes as command-line flags. The flags are part of the key under which a corpus stores a
 * hunt's position.
 */
function flagsOf({ variant, bug, overrides }: Changes): readonly string[] {
  return [
    ...(variant === null ? [] : ['--variant', quoted(variant)]),
    ...(bug === null ? [] : ['--bug', quoted(bug)]),
    ...overrides.flatMap(({ path, value }) => ['--set', quoted(`${path}=${value}`)]),
  ];
}

function counted(names: readonly string[]): Readonly<Record<string, number>> {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return Object.fromEntries(counts);
}

function timeUntil(momentMs: number): number | null {
  return Number.isFinite(momentMs) ? Math.max(0, momentMs - performance.now()) : null;
}

/** The findings are reported even if the corpus cannot be updated. */
async function attempt(saving: Promise<void>, { onWarning }: HuntOptions): Promise<boolean> {
  try {
    await saving;
    return true;
  } catch (error) {
    if (!(error instanceof OutputError || error instanceof UsageError)) throw error;
    onWarning?.(error.text);
    return false;
  }
}
