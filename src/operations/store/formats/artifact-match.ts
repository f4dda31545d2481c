import { printable } from '../../../core/base/text/display.ts';
import { isSameIfUnmasked } from '../../../core/base/text/secrets.ts';
import { version } from '../../../core/base/version.ts';
import type { RunResult } from '../../../core/runner/scenario-result.ts';
import { type Artifact, asStored } from './artifact.ts';

/** A line of a stack trace. Its path depends on the installation, and its position on unrelated edits. */
const FRAME = /\n\s+at .*/g;

/** Reports whether this build reproduces the artifact's run, and if not, whether the seed still fails. */
export function compareWithArtifact(artifact: Artifact, result: RunResult): string {
  const { tool, hash, digest, violation } = artifact;
  const violated = result.violations.filter(({ expected }) => !expected).map(({ property }) => property);
  const difference = differenceOf(artifact, result, violated);
  if (difference === null) {
    // A run that passes has no digest, so its artifact lacks nothing.
    if (result.digest === undefined) return `This run matches the artifact's events: hash ${hash}.`;
    return digest === undefined
      ? `This run matches the artifact's events: hash ${hash}. The artifact has no comparable digest, so values were not compared.`
      : `This run matches the artifact: hash ${hash}.`;
  }
  const lines = [`This run differs from the artifact: ${difference}. ${outcomeOf(artifact, violated)}`];
  if (violation?.message !== undefined)
    lines.push(`The artifact recorded a violation of ${violation.property}: ${violation.message}`);
  if (tool.version !== version) {
    lines.push(
      `The artifact is from splitbrain ${tool.version}, and this is ${version}. ` +
        `If your code has not changed, ${tool.version} reproduces the recorded run.`,
    );
  }
  return lines.map((line) => printable(line)).join('\n');
}

/** Compares everything that the artifact has recorded. The trace hash alone covers no values. */
function differenceOf(
  { hash, digest, violation }: Artifact,
  result: RunResult,
  violated: readonly string[],
): string | null {
  if (result.hash !== hash) return `the hash is ${result.hash}, not ${hash}`;
  const hasSameViolation = violation === null ? violated.length === 0 : violated.includes(violation.property);
  // Only a run that did not pass has a digest.
  if (!hasSameViolation || (digest !== undefined && result.digest === undefined))
    return 'the same events have another outcome';
  if (hasOtherError(violation, result)) return 'the same events end with another error message';
  if (digest === undefined || digest === result.digest) return null;
  return 'the events are the same, but clients saw other values or a crash kept other writes';
}

/** All exceptions share one property, and so do all failed assertions. Only their messages tell them apart. */
function hasOtherError(recorded: Artifact['violation'], { violations }: RunResult): boolean {
  if (recorded?.message === undefined) return false;
  const errors = violations.filter(({ property, cause }) => property === recorded.property && cause !== undefined);
  const textOf = ({ message }: { readonly message: string }) => asStored(message).replace(FRAME, '');
  return errors.length > 0 && errors.every((error) => !isSameIfUnmasked(textOf(error), textOf(recorded)));
}

function outcomeOf({ violation }: Artifact, violated: readonly string[]): string {
  if (violated.length === 0) return 'This seed no longer fails, but other seeds might.';
  if (violation === null) return `It now violates ${violated.join(', ')}.`;
  if (violated.includes(violation.property)) return `It still violates ${violation.property}.`;
  return `It now violates ${violated.join(', ')} instead of ${violation.property}.`;
}
