import * as v from 'valibot';
import { UsageError } from '../../options/usage-error.js';
import type { Diagnostic } from '../../runner/result.js';
import { count, parseDocument } from './read-document.js';
import { diagnosticSchema, identitySchema, originEntries, readReport } from './read-shard.js';

const HINT = 'merge reads the files written by `splitbrain hunt --shard i/n --reporter json=FILE`.';

export function isHuntReport(file: string): boolean {
  return readReport(file).command === 'hunt';
}

/** @throws UsageError if the file is not the JSON report of one shard of a hunt */
export function readHuntShard(file: string) {
  const document = readReport(file, HINT);
  if (document.command !== 'hunt' || document.shard == null)
    throw new UsageError(`${file} is not a shard report written by hunt.`, HINT);
  const { tool, ...rest } = parseDocument(report, document, file, HINT);
  return { ...rest, file, version: tool.version, diagnostics: rest.diagnostics as readonly Diagnostic[] };
}

const text = v.string();
const optionalText = v.nullable(text);
const verdict = v.picklist(['pass', 'fail', 'inconclusive']);

const finding = v.object({
  property: text,
  message: text,
  seed: count,
  needs: text,
  bug: optionalText,
  text,
  isShrunk: v.boolean(),
  file: optionalText,
  isKnown: v.boolean(),
  counterexample: optionalText,
});

const report = v.object({
  ...originEntries,
  shard: v.object({ index: count, of: count, flags: text }),
  identity: identitySchema,
  name: text,
  target: text,
  verdict,
  isUnreliable: v.boolean(),
  stopped: optionalText,
  seeds: v.object({ run: count, passed: count, failed: count, inconclusive: count, lost: count, earlier: count }),
  generatedScenarios: count,
  failures: v.record(text, count),
  findings: v.array(finding),
  regressions: v.array(v.object({ file: text, verdict, bug: optionalText, text })),
  diagnostics: v.array(diagnosticSchema),
  unreachedMarks: v.array(text),
});
