import * as v from 'valibot';
import { withItsGoRuntime } from '../../compat/artifacts.js';
import { migrate, storedFormats } from '../../compat/stored-format.js';
import { UsageError } from '../../options/usage-error.js';
import { ARTIFACTS, type Artifact } from './artifact.js';
import { changesSchema, count, parseDocument, readJson, sourceSchema } from './read-document.js';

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
export function readArtifact(path: string): Artifact {
  const stored = readJson(path);
  if (!v.is(v.object({ kind: v.picklist(['failure', 'schedule']) }), stored)) {
    throw new UsageError(`${path} is not a failure artifact.`, HINT);
  }
  const document = migrate(stored, storedFormats.failure, path);
  parseDocument(schemas[stored.kind], document, path, HINT);
  return withItsGoRuntime(document as unknown as Artifact);
}
