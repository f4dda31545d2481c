import { existsSync, statSync } from 'node:fs';
import { UsageError } from '../../../core/options/usage-error.ts';
import { isProtocolFile } from '../../../core/scenario/registry.ts';
import { buildIdentity } from '../../../io/build-identity.ts';
import { bundledFile, locateScenario } from '../../../io/bundled-paths.ts';
import { parseChanges } from '../../../operations/load/changes.ts';
import { filterOf } from '../../../operations/load/filter.ts';
import { loadProtocol } from '../../../operations/load/load-protocol.ts';
import { protocolsNamedIn } from '../../../operations/load/protocols.ts';
import { forSweep, pathOrSource, type ScenarioInput, selectScenarios } from '../../../operations/load/select.ts';
import { jobsOf } from '../../../operations/options.ts';
import { type Identity, identityOf, identityOfAll } from '../../../operations/store/formats/identity.ts';
import { shardOf } from '../../../operations/sweeps/shard.ts';
import { withPool } from '../../../operations/workers/pool.ts';
import type { StopReason } from '../../../operations/workers/stop.ts';
import { plainPainter } from '../../../report/painter.ts';
import { quoted } from '../../../report/reproduce.ts';
import type { HuntResult } from '../generate/result.ts';
import { huntText } from '../report.ts';
import { withoutNamedNemesis } from './configurations.ts';
import { huntCrashPoints } from './crash-points.ts';
import { afterRegressions, huntSelection } from './hunt-selection.ts';
import { huntSubject } from './hunt-subject.ts';
import { generatorFlagsOf, type HuntOptions, limitsOf } from './options.ts';

export type { HuntOptions, HuntProgress } from './options.ts';

/** The result of `hunt`. */
export interface HuntReport extends HuntResult {
  readonly stopped: StopReason | null;
  /** A hash of splitbrain's own code. */
  readonly build: string | null;
  readonly runId: string | null;
  readonly identity: Identity;
  /** `flags` are the options that all shards must have in common. */
  readonly shard: { readonly index: number; readonly of: number; readonly flags: string } | null;
  /** False if a finding or the position of the hunt could not be written to the corpus. */
  readonly isSaved: boolean;
  /** The report that `splitbrain hunt` prints. */
  readonly text: string;
}

/**
 * Fuzzes a protocol with generated scenarios, and shrinks each kind of failure. Writes no files unless `corpus` or
 * `writeArtifacts` is given. If `signal` fires during the search, the failures found so far are shrunk for a few more seconds.
 *
 * @param target the name or file of a protocol, or one scenario, whose fields stay fixed. For a list, a directory, a
 * pattern or a file with variants, each distinct configuration is hunted once, without the scenarios' own faults.
 */
export async function hunt(
  target: ScenarioInput | readonly ScenarioInput[],
  options: HuntOptions = {},
): Promise<HuntReport> {
  const shard = shardOf(options.shard);
  const limits = limitsOf(options);
  const changes = parseChanges(options);
  const given = [target].flat().map(pathOrSource);
  const labels = given.map((each) => (typeof each === 'string' ? each : each.file));
  const inputs: ScenarioInput[] = [];
  for (const each of given)
    inputs.push(typeof each === 'string' && (await namesProtocol(each)) ? await scenarioFor(each) : each);
  const mayBeSeveral = Array.isArray(target) || inputs.some((each) => typeof each === 'string' && namesDirectory(each));
  return withPool(options.pool, { size: jobsOf(options.jobs, options.pool), isLongRunning: true }, async (pool) => {
    const all = await selectScenarios(inputs, changes, { ...options, pool });
    const selection = forSweep(all, filterOf(options), options.onWarning);
    const only = mayBeSeveral || all.subjects.length !== 1 ? null : all.subjects[0]!;
    if (options.crashPoints && only === null)
      throw new UsageError('--crash-points takes one scenario.', 'Name one file, and select a variant with --variant.');
    if (only?.scenario.steps !== undefined)
      throw new UsageError(
        "A hunt generates its own runs, so it cannot honour 'given' and 'steps'.",
        'Use splitbrain explore, or add a nemesis and run more seeds.',
      );
    const identity = await (only === null ? identityOfAll(selection.subjects) : identityOf(only));
    const { result, ...ending } = await afterRegressions(labels, { ...options, pool }, (plan) => {
      if (only === null) return huntSelection(selection, plan, options);
      if (options.crashPoints) return huntCrashPoints(only, plan, options);
      return huntSubject(withoutNamedNemesis(only), labels[0]!, limits, plan, options);
    });
    return {
      ...result,
      build: buildIdentity(),
      runId: options.runId ?? null,
      identity,
      shard: shard && { ...shard, flags: sharedFlagsOf(options) },
      ...ending,
      text: `${huntText(result, options.painter ?? plainPainter, 80)}\n`,
    };
  });
}

function sharedFlagsOf(options: HuntOptions): string {
  const { name = '1', seeds, strict, corpus } = options;
  return [
    `--name ${quoted(name)}`,
    ...generatorFlagsOf(options),
    ...(seeds === undefined ? [] : [`--seeds ${seeds}`]),
    ...(strict ? ['--strict'] : []),
    ...(corpus === undefined ? [] : ['--corpus']),
  ].join(' ');
}

/** The name of a built-in protocol takes precedence over a directory or a bundled scenario with that name. */
async function namesProtocol(argument: string): Promise<boolean> {
  if (/\.ya?ml$/i.test(argument)) return false;
  const namesScenarios = namesDirectory(argument) || /[*?{]/.test(argument) || bundledFile(argument) !== null;
  return !namesScenarios || (await protocolsNamedIn([argument])).some(({ name }) => name === argument);
}

function namesDirectory(argument: string): boolean {
  const path = locateScenario(argument);
  return existsSync(path) && statSync(path).isDirectory();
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
