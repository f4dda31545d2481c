// Failures with the same property and the same cause are one finding. A scenario can list findings as known.

import { withoutSecrets } from '../../base/text/secrets.ts';
import { withoutNumbers } from '../../base/text/without-numbers.ts';
import { livenessProperties } from '../../checkers/liveness/registry.ts';
import { genericProperties } from '../../checkers/registry.ts';
import { TESTS } from '../../plugin/check-names.ts';
import type { Expectations } from '../../scenario/scenario.ts';
import { findingName } from '../../verdicts/verdicts.ts';
import type { RunResult, RunViolation } from '../run-result.ts';
import { SeedTally } from '../sweep/seed-tally.ts';

type Failure = { readonly property: string; readonly cause?: string | undefined; readonly window?: string | undefined };

const LINE = /:\d+/g;

export function isSameFinding(one: Failure, other: Failure): boolean {
  return one.property === other.property && one.cause === other.cause;
}

/** Returns the entry of `expect.known` that accepts this failure, and as few others as possible. */
export function knownEntryOf(failure: Failure): string {
  return failure.window === undefined ? findingName(failure) : `${findingName(failure)} after ${failure.window}`;
}

/**
 * An entry of `expect.known` is the name of a property, a part of a cause, or a whole finding with its window. The numbers
 * in an exception are ignored, and so are the line numbers in a window.
 */
function matches(text: string, failure: Failure, expect: Expectations): boolean {
  // The cause in a result may be masked, and so may an entry that was copied from a report.
  const { cause } = failure;
  const masked = { ...failure, cause: cause && withoutSecrets(cause, 'program') };
  return matchesAsWritten(text, failure, expect) || matchesAsWritten(withoutSecrets(text, 'program'), masked, expect);
}

function matchesAsWritten(text: string, failure: Failure, expect: Expectations): boolean {
  const { property, cause, window } = failure;
  if (window !== undefined && text.replace(LINE, '') === knownEntryOf(failure).replace(LINE, '')) return true;
  if (cause === undefined || isPropertyName(text, expect)) return text === property;
  if (property !== 'exception') return text === property || cause.includes(text);
  return withoutNumbers(cause).includes(withoutNumbers(text));
}

/** A name such as `progress` or `leader` is also a common word in exceptions, which it must not match. */
function isPropertyName(text: string, { always, eventually, violated }: Expectations): boolean {
  const isBuiltIn = [...genericProperties, ...livenessProperties].some(({ name }) => name === text);
  return (
    isBuiltIn || text === TESTS || [...always, ...eventually, ...violated].some(({ property }) => property === text)
  );
}

export function isKnown(failure: Failure, expect: Expectations): boolean {
  return expect.known?.some(({ text }) => matches(text, failure, expect)) ?? false;
}

/** Whether the scenario lists a failure under `known` or `violated`. */
export function isExpected(failure: Failure, expect: Expectations): boolean {
  return isKnown(failure, expect) || expect.violated.some(({ property }) => property === failure.property);
}

/** Whether a known exception has ended the run, so that no property was checked to the end. */
export function endsAtKnownFinding({ violations }: Pick<RunResult, 'violations'>): boolean {
  return violations.some(({ known, kind }) => known && kind === 'error');
}

/** Counts the seeds of each finding. */
export class Findings {
  /** The findings that fail their seeds, by name. */
  readonly unknown = new Map<string, SeedTally & Failure>();
  readonly known = new Map<string, SeedTally & Failure>();
  /** @internal The number of runs that a known exception has ended. */
  endedEarly = 0;

  add(run: RunResult): void {
    if (endsAtKnownFinding(run)) this.endedEarly += 1;
    for (const violation of run.violations) {
      if (violation.known) count(this.known, violation, run.seed);
      else if (!violation.expected) count(this.unknown, violation, run.seed);
    }
  }

  /** @internal Whether a property was violated, and only in ways that the scenario lists as known. */
  isOnlyKnown(name: string): boolean {
    const isIn = (findings: Findings['known']) => findings.values().some(({ property }) => property === name);
    return isIn(this.known) && !isIn(this.unknown);
  }

  /** @internal Returns the entries of `expect.known` that match no failure. */
  unmetEntriesOf(expect: Expectations): NonNullable<Expectations['known']> {
    const met = [...this.known.values()];
    return (expect.known ?? []).filter(({ text }) => !met.some((failure) => matches(text, failure, expect)));
  }
}

function count(tallies: Findings['known'], { property, cause, window }: RunViolation, seed: number): void {
  const failure = { property, cause, ...(window !== undefined && { window }) };
  tallies.getOrInsertComputed(knownEntryOf(failure), () => Object.assign(new SeedTally(), failure)).add(seed);
}
