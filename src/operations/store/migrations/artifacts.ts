import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { ScenarioText } from '../../../core/scenario/text/scenario-text.ts';
import { migrate } from './formats.ts';
import { namesOf, withNewName } from './names.ts';
import { withSeparateFiles } from './scenarios/embedded-files.ts';
import { fieldsOf, withDefault } from './scenarios/fields.ts';
import { missedLimits } from './scenarios/missed-limits.ts';
import type { Failure, Origin, StoredScenario } from './scenarios/step.ts';
import { LAST_OF_1, migrateScenario, needsMigration } from './scenarios/steps.ts';
import { isBefore, isStored, type Stored } from './stored.ts';

const FIRST_OF_FORMAT_2 = '2.0.0';

/** The fields of a validated artifact that a migration reads. */
interface ValidArtifact {
  readonly source: ScenarioText;
  readonly changes: Pick<StoredScenario, 'overrides' | 'variant' | 'bug'>;
  readonly violation: (Failure & { readonly kind?: string }) | null;
  readonly schedule?: Stored & { readonly steps: readonly Stored[] };
}

/**
 * Migrates a failure or a schedule.
 *
 * @param prepare validates an older artifact, and loads the protocols that its scenario may name
 * @throws UsageError if the artifact has no version, or a newer one than this release supports
 */
export async function migrateArtifact(
  artifact: Stored,
  file: string,
  prepare: () => Promise<Pick<Origin, 'protocol' | 'builtIns'>>,
): Promise<Stored> {
  const release = releaseOf(artifact);
  const isOlder = release !== null && needsMigration(release);
  const protocols = isOlder ? await prepare() : { protocol: null };
  const { protocol } = protocols;
  const current = migrate(artifact, [(older) => toVersion2(older as Stored & ValidArtifact, protocol)], file);
  return isOlder ? withMigratedScenario(current as Stored & ValidArtifact, { release, ...protocols }) : current;
}

/** Returns the release whose language and defaults the scenario has, or null if the artifact is invalid or too new. */
function releaseOf(artifact: Stored): string | null {
  const { schemaVersion, tool } = artifact;
  if (schemaVersion === 1) return releaseOfDefaults(artifact);
  if (schemaVersion !== 2 || !isStored(tool) || typeof tool.version !== 'string') return null;
  return isBefore(tool.version, FIRST_OF_FORMAT_2) ? FIRST_OF_FORMAT_2 : tool.version;
}

function withMigratedScenario(artifact: Stored & ValidArtifact, origin: Origin): Stored {
  const { text, files } = artifact.source;
  const failure = artifact.violation?.kind === 'liveness' && !artifact.schedule ? artifact.violation : undefined;
  const migrated = withScenario(
    artifact,
    migrateScenario({ text, files, ...artifact.changes }, { ...origin, failure }),
  );
  // A digest also covers the responses in the extra time, whose length and retries have changed.
  return failure && isBefore(origin.release, missedLimits.changedIn) ? { ...migrated, digest: undefined } : migrated;
}

function withScenario(artifact: Stored & ValidArtifact, { text, files, overrides, variant }: StoredScenario): Stored {
  return {
    ...artifact,
    source: { ...artifact.source, text, ...(files && { files }) },
    changes: { ...artifact.changes, overrides, variant },
  };
}

function toVersion2(artifact: Stored & ValidArtifact, protocol: ProtocolDefinition | null): Stored {
  const { source, changes, violation } = artifact;
  const stored = withSeparateFiles({ text: source.text, ...changes });
  const pinned = withSingleCommand(
    withLockCommands(withGoRuntime(stored, artifact), artifact, protocol),
    artifact,
    protocol,
  );
  return {
    ...withScenario(artifact, pinned),
    violation: violation && { ...violation, property: withNewName(violation.property, namesOf(protocol)) },
  };
}

/**
 * Returns the last release with the defaults that an artifact's marks describe. Its `tool.version` does not tell,
 * because a run that was shrunk or saved again kept the defaults of the release that found it.
 */
function releaseOfDefaults(marks: Stored): string {
  if (!marks.hasFittedDefaults) return '0.7.0';
  if (!marks.derivesAfterOverrides) return '0.8.0';
  if (!marks.presetsStateHandOver) return '1.0.0';
  return marks.presetsStateLeaderLock ? LAST_OF_1 : '1.2.0';
}

/** An artifact that has binaries but lacks `patchesGo` was built with the unmodified Go runtime. */
function withGoRuntime(scenario: StoredScenario, { binaries, patchesGo }: Stored): StoredScenario {
  if (binaries === undefined || patchesGo === true) return scenario;
  return { ...scenario, overrides: [...scenario.overrides, { path: 'protocol.goRuntime', value: 'unmodified' }] };
}

/** Before 1.4.3, which added `invokesOnSend`, the second default client of `lock` only released. */
function withLockCommands(
  scenario: StoredScenario,
  { schedule }: ValidArtifact,
  protocol: ProtocolDefinition | null,
): StoredScenario {
  if (schedule === undefined || schedule.invokesOnSend || schedule.takeover) return scenario;
  if (workloadOf(scenario, protocol) !== 'lock') return scenario;
  return withDefault(scenario, 'explore.commands', '[[{ acquire: c1, key: x1 }], [{ release: c2, key: x1 }]]');
}

const READING = { txn: [['r', 'x1', null]] };
const SINGLE_COMMANDS: Readonly<Record<string, object>> = {
  txn: READING,
  'txn-list-append': READING,
  'txn-rw-register': READING,
  'unique-ids': { generate: null },
  echo: { echo: 'hello 1' },
};

/** Up to 1.4.6, a search sent only one command by default if the workload had only one operation. */
function withSingleCommand(
  scenario: StoredScenario,
  { schedule }: ValidArtifact,
  protocol: ProtocolDefinition | null,
): StoredScenario {
  if (schedule === undefined || schedule.takeover) return scenario;
  const name = String(workloadOf(scenario, protocol));
  const own = protocol?.ownWorkloads?.find((each) => each.name === name);
  const command = own === undefined ? SINGLE_COMMANDS[name] : singleCommandOf(own);
  return command === undefined ? scenario : withDefault(scenario, 'explore.commands', JSON.stringify([[command]]));
}

function singleCommandOf(workload: NonNullable<ProtocolDefinition['ownWorkloads']>[number]): object | undefined {
  const [only, ...others] = Object.keys(workload.mix);
  if (only === undefined || others.length > 0) return undefined;
  const source = { unique: 1, known: null, client: 'c1', keys: 1, chance: 0 };
  const { f, key, value } = workload.draw(only, workload.model.perKey ? 'x1' : '', source);
  return { [f]: value ?? null, ...(key !== '' && { key }) };
}

function workloadOf(scenario: StoredScenario, protocol: ProtocolDefinition | null): unknown {
  return fieldsOf(scenario).findLast(({ path }) => path === 'clients.workload')?.data ?? protocol?.workloads[0];
}
