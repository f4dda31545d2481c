import type { RemarkKind } from '../../verdicts/kinds.ts';
import { type FactKind, type Row, type Scope, severityIn, severityOf, table } from '../../verdicts/table.ts';
import type { Diagnostic } from '../diagnostic.ts';
import type { ExpectationResult } from '../expectation-result.ts';

/** What a fact can say about itself, besides its kind and its words. */
export interface FactDetails {
  /** The line in the scenario file, if there is one. */
  readonly line?: number | null | undefined;
  /** Replaces the code in the fact's row. */
  readonly code?: Diagnostic['code'];
  /** The name of the check that the fact concerns, if it concerns only one. */
  readonly check?: string | undefined;
  /** The first seed that shows a stop. */
  readonly stopSeed?: number | undefined;
  /** @internal */
  readonly symptom?: Diagnostic['symptom'];
  /** @internal */
  readonly isDetail?: boolean;
  /** @internal */
  readonly isFromLoader?: boolean;
}

interface Observed extends FactDetails {
  /** What was observed, or what was missing. */
  readonly message: string;
  /** @internal */
  readonly topic?: string | undefined;
}

/** Something that a run or a sweep has shown. A fact that makes a result inconclusive must have a remedy. */
export type Fact =
  | (Observed & { readonly kind: FactKind; readonly remedy: string })
  | (Observed & { readonly kind: RemarkKind; readonly remedy?: string | undefined });

/** The remedy of a fact that quotes why a seed is inconclusive. Each such reason includes its own remedy. */
export const IN_REASON = '';

/** For a note or a warning, if other findings of its rule need a remedy. */
export const NO_REMEDY = '';

type Worded = Observed & { readonly kind: string; readonly remedy?: string | undefined };

export function textOf({ message, remedy }: Worded): string {
  return remedy ? `${message}. ${remedy}` : message;
}

export function diagnosticOf(fact: Fact, scope: Scope = 'whole'): Diagnostic {
  return diagnosticWith(table[fact.kind], fact, scope);
}

/** @param row the definition of the fact's kind */
export function diagnosticWith(row: Row, fact: Worded, scope: Scope): Diagnostic {
  return {
    code: fact.code ?? row.code ?? 'scenario',
    severity: severityIn(row, scope),
    message: textOf(fact),
    line: fact.line ?? null,
    kind: fact.kind,
    ...(fact.check !== undefined && { subject: fact.check }),
    ...(fact.stopSeed !== undefined && { seed: fact.stopSeed }),
    ...((row.isDetail ?? fact.isDetail) && { isDetail: true }),
    ...(fact.isFromLoader && { isFromLoader: true }),
    ...(fact.topic !== undefined && { topic: fact.topic }),
    ...(fact.symptom !== undefined && { symptom: fact.symptom }),
  };
}

/** The verdict on an expectation that a fact keeps from passing. */
export function unmetVerdict(kind: Fact['kind'], scope: Scope): ExpectationResult['verdict'] {
  const severity = severityOf(kind, scope);
  return severity === 'fail' || severity === 'inconclusive' ? severity : 'not-judged';
}

/** Turns warnings into failures, as `--deny-warnings` asks. */
export function deniedWarnings<Each extends Pick<Diagnostic, 'severity'>>(all: readonly Each[]): readonly Each[] {
  return all.map((each) => (each.severity === 'warning' ? { ...each, severity: 'fail' } : each));
}
