import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import * as v from 'valibot';
import { UsageError } from '../../../core/options/usage-error.ts';
import { forwardSlashes } from '../../../io/files.ts';
import { migrateArtifact } from '../migrations/artifacts.ts';
import { ARTIFACTS, type Artifact } from './artifact.ts';
import { changesSchema, count, parseDocument, readJson, sourceSchema } from './read-document.ts';
import { protocolsFor } from './stored-scenario.ts';

const HINT = `Artifacts are written to ${ARTIFACTS}/ when a seed fails.`;

/** Only the fields that a replay depends on are validated. */
const failure = {
  source: sourceSchema,
  workingDirectory: v.optional(v.string()),
  seed: count,
  hash: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/, '16 hexadecimal digits')),
  digest: v.optional(v.string()),
  tool: v.object({ version: v.string() }),
  violation: v.nullable(v.object({ property: v.string() })),
  changes: changesSchema,
  masked: v.optional(v.array(v.string())),
  binaries: v.optional(v.record(v.string(), v.string())),
  native: v.optional(
    v.object({ processor: v.string(), searchPath: v.string(), files: v.record(v.string(), v.string()) }),
  ),
  drawnBy: v.optional(v.string()),
};

const schemas = {
  failure: v.object(failure),
  schedule: v.object({
    ...failure,
    schedule: v.object({
      clocks: v.picklist(['true', 'stepped']),
      steps: v.array(v.object({})),
      takeover: v.optional(v.object({ seed: count, strict: v.boolean(), events: count, atUs: count })),
    }),
  }),
};

/** @throws UsageError if the file is missing or is not a valid artifact */
export async function readArtifact(path: string): Promise<Artifact> {
  const stored = readJson(path);
  if (!v.is(v.object({ kind: v.picklist(['failure', 'schedule']) }), stored)) {
    throw new UsageError(`${path} is not a failure artifact.`, HINT);
  }
  const document = await migrateArtifact(stored, path, () => {
    const { source, changes, workingDirectory } = parseDocument(schemas[stored.kind], stored, path, HINT);
    const file = scenarioPathOf({ source, workingDirectory }, path);
    return protocolsFor({ ...source, file }, changes.overrides);
  });
  parseDocument(schemas[stored.kind], document, path, HINT);
  return document as unknown as Artifact;
}

/** The code of a scenario lies beside its file. The current directory comes first, because it may have a fixed version. */
export function scenarioPathOf(
  { source: { file }, workingDirectory = '..' }: Pick<Artifact, 'source' | 'workingDirectory'>,
  artifactPath: string,
): string {
  const original = resolve(dirname(artifactPath), workingDirectory, file);
  return existsSync(file) || !existsSync(original) ? file : forwardSlashes(relative('.', original));
}
