import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { invocation } from '../../core/base/text/commands.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { capabilitiesOf } from '../../core/plugin/capabilities-of.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { changedBinaries, changedMachine } from '../../programs/index.ts';
import { restoredRecord, reusableSearchPath } from '../../programs/node.ts';
import { parseSeed } from '../jobs/seeds/seeds.ts';
import type { Changes, Subject } from '../jobs/subject.ts';
import type { CommonOptions } from '../options.ts';
import type { Artifact } from '../store/formats/artifact.ts';
import { rememberFlags } from '../store/secrets/find-secrets.ts';
import { suppliesMaskedValue } from '../store/secrets/placeholders.ts';
import { restored } from '../store/secrets/stored-sources.ts';
import { parseChanges } from './changes.ts';
import { onlySubject, pathOrSource, type ScenarioInput, selectScenarios } from './select.ts';

/** Options that identify one run of a scenario. */
export interface SeedChoice extends CommonOptions {
  /** Not needed for an artifact, or for a scenario that has only one seed. */
  readonly seed?: number | string | undefined;
  /** Requires messages and stored values to be JSON data, and hashes them. */
  readonly strict?: boolean | undefined;
}

/** One run of one scenario. */
export interface OneRun {
  readonly subject: Subject;
  readonly seed: number;
  readonly strict: boolean;
  /** The artifact, if the run was loaded from one. */
  readonly artifact: Artifact | null;
}

/**
 * Resolves the run for `replay`, `shrink` or `view` from a scenario and a seed, or from an artifact (a `.json` path).
 */
export async function chooseRun(input: ScenarioInput, options: SeedChoice, command: string): Promise<OneRun> {
  const given = pathOrSource(input);
  if (typeof given === 'string' && /\.json$/i.test(given)) return runOfArtifact(given, options, command);
  const asked = options.seed === undefined ? null : parseSeed(String(options.seed));
  const selection = await selectScenarios(given, parseChanges(options), options);
  // The page can switch to any other seed or variant, so `view` starts with the first.
  const takesFirst = command === 'view' && selection.sources.length === 1;
  const subject = (takesFirst ? selection.subjects[0] : undefined) ?? onlySubject(selection, command);
  const seed = asked ?? (takesFirst ? subject.scenario.run.seeds[0]!.first : onlySeedOf(subject.scenario));
  if (seed === null) {
    const example = `For example: ${invocation.program} ${command} ${subject.source.file} --seed 17`;
    throw new UsageError(`${command} requires a seed.`, example);
  }
  return { subject, seed, strict: options.strict ?? false, artifact: null };
}

function onlySeedOf({ run: { seeds } }: Scenario): number | null {
  const [range] = seeds;
  return seeds.length === 1 && range!.first === range!.last ? range!.first : null;
}

function unchangeableBy(flag: string): UsageError {
  return new UsageError(
    `An artifact describes one exact run, so --${flag} cannot change it.`,
    'Name the scenario file instead.',
  );
}

async function runOfArtifact(file: string, options: SeedChoice, command: string): Promise<OneRun> {
  const flag = (['seed', 'variant', 'bug', 'strict'] as const).find((name) => options[name] !== undefined);
  if (flag !== undefined) throw unchangeableBy(flag);
  const { readArtifact, scenarioPathOf } = await import('../store/formats/read-artifact.ts');
  const artifact = await readArtifact(file);
  if (artifact.schedule !== undefined && command !== 'replay' && command !== 'view') {
    throw new UsageError(
      `${file} contains a schedule instead of a seed, so ${command} cannot use it.`,
      `To see its trace: ${invocation.program} replay ${file}`,
    );
  }
  const { changes, seed, strict, masked = [] } = artifact;
  const supplied = parseChanges(options).overrides;
  if (!supplied.every((override) => suppliesMaskedValue(override, masked))) throw unchangeableBy('set');
  rememberFlags(supplied);
  const found = { ...artifact.source, file: scenarioPathOf(artifact, file) };
  if (artifact.native !== undefined && !existsSync(dirname(found.file)))
    throw new UsageError(
      `The programs of ${file} belong in ${resolve(dirname(found.file))}, which does not exist.`,
      `Run this command in the directory that has ${found.file}.`,
    );
  const { sources, overrides } = restored({ sources: [found], overrides: changes.overrides }, masked, file);
  const source = sources[0]!;
  const native = artifact.native && restoredRecord(artifact.native);
  const stored: Changes = {
    ...changes,
    overrides,
    isStored: true,
    isUneditable: true,
    searchPath: reusableSearchPath(native),
  };
  const subject = onlySubject(await selectScenarios(source, stored, options), command);
  const { protocol } = subject.scenario;
  if (capabilitiesOf(protocol).runsExecutables && !existsSync(source.file))
    options.onWarning?.(
      `note: ${resolve(source.file)} does not exist, so its programs may be missing too. ` +
        `Run this command in the directory that has ${artifact.source.file}.`,
    );
  for (const warning of [...changedBinaries(artifact.binaries, protocol), ...changedMachine(native, protocol)])
    options.onWarning?.(warning);
  return { subject, seed, strict, artifact };
}
