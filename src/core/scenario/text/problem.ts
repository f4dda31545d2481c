import { countUpTo } from '../../base/collections/sorted.ts';
import { type Edit, type Fix, replacing, suggestionOf } from '../fixes/fix.ts';
import { type BasePosition, depthOf, type Span } from './tree.ts';

/**
 * The kinds of warning that code acts on. `unused-setting` is a setting that other settings make irrelevant, `zero-fault` is a
 * fault whose size or duration is 0, and `ignored-setting` is a note on a field that the runs do not use.
 */
export type WarningCode = 'unused-setting' | 'zero-fault' | 'ignored-setting';

/** An error or warning in a scenario, with its position and a suggested fix. */
export interface Problem {
  readonly severity: 'error' | 'warning';
  readonly file: string;
  /** The 1-based line number. If `flag` is set, the position is within the flag's value. */
  readonly line: number;
  readonly column: number;
  /** The number of characters to underline, at least 1. */
  readonly length: number;
  /** The message has no final period: `unknown fault 'crahs'`. */
  readonly message: string;
  /** The expected value, such as `a duration such as 20ms`. */
  readonly expected: string | null;
  /** A suggested fix, such as `Did you mean 'crash'?` */
  readonly suggestion: string | null;
  /** The flag that the value came from, as it would be typed: `--set network.loss=5`. */
  readonly flag: string | null;
  /**
   * Set if the warning concerns something that the scenario author requested explicitly. `--deny-warnings` ignores such
   * warnings.
   */
  readonly isNote?: true;
  readonly code?: WarningCode;
  /** @internal The name of the check that a warning concerns, if it concerns only one. */
  readonly check?: string;
  /** Lines that follow the message, such as the errors of a compiler. */
  readonly lines?: readonly string[];
  /** Set if `file` is a file that the scenario extends. `text` is the content of that file. */
  readonly base?: BasePosition & { readonly text: string };
  /** The edits that `validate --fix` makes. They are set only if they keep the meaning of the file. */
  readonly edits?: readonly Edit[];
}

/** A problem whose candidate fixes have not been tried yet. */
export interface Reported extends Problem {
  readonly isSyntax?: true;
  readonly remedy?: {
    readonly fixes: readonly Fix[];
    /** What the message expects if a fix works. */
    readonly expected: string | null;
    /** The advice if no fix works. */
    readonly otherwise: Pick<Problem, 'expected' | 'suggestion'>;
  };
}

export const MOST_ERRORS = 500;
/** The search for a similar name costs far more than the error itself, so only the first problems get one. */
const MOST_WITH_FIXES = 50;

/** Optional details that accompany a message. */
export interface Advice {
  readonly expected?: string | null;
  /** Advice that no edit expresses. If there are candidate fixes, it is shown only if none of them works. */
  readonly suggestion?: string | null;
  readonly fixes?: readonly Fix[];
  /** Values that could replace the erroneous value. They take the place of `fixes` and `suggestion`. */
  readonly meant?: readonly string[];
  /** Set if the user must confirm a value of `meant`. */
  readonly isGuess?: boolean;
  /** The valid names, which are listed as the expected value if no fix works. */
  readonly choices?: string | null;
  readonly isNote?: true;
  readonly isSyntax?: true;
  readonly code?: WarningCode;
  readonly check?: string;
  readonly lines?: readonly string[];
}

/** Collects the problems of one file and removes duplicates. */
export class Problems {
  private readonly found = new Map<string, Reported>();

  /** False once there are so many problems that further ones are reported without a search for their fixes. */
  get wantsFixes(): boolean {
    return this.found.size < MOST_WITH_FIXES;
  }

  error(span: Span, message: string, advice: Advice = {}): void {
    this.add('error', span, message, advice);
  }

  /** Reports an error whose text may have several lines, such as the output of a compiler. */
  errorInLines(span: Span, text: string): void {
    const [message = '', ...lines] = text.split('\n');
    this.error(span, message, { lines });
  }

  warning(span: Span, message: string, advice: Advice = {}): void {
    this.add('warning', span, message, advice);
  }

  /**
   * Returns the errors in file order. A very long list is truncated, and its last item says how many errors were
   * omitted.
   */
  get errors(): readonly Reported[] {
    const errors = this.sorted('error');
    const next = errors[MOST_ERRORS];
    if (next === undefined) return errors;
    const message = `${errors.length - MOST_ERRORS} more problems are not shown`;
    const { remedy: _, ...place } = next;
    return [...errors.slice(0, MOST_ERRORS), { ...place, message, expected: null, suggestion: null }];
  }

  get warnings(): readonly Problem[] {
    return this.sorted('warning');
  }

  private add(severity: Problem['severity'], span: Span, message: string, advice: Advice): void {
    const { source } = span;
    const { line, column, length } = placeOf(span);
    const { expected = null, choices = null, meant, isGuess = false } = advice;
    const fixes =
      meant?.map((text): Fix => ({ edits: [replacing(span, text)], words: text, isGuess })) ?? advice.fixes ?? [];
    const otherwise = { expected: expected ?? choices, suggestion: meant ? null : (advice.suggestion ?? null) };
    // Text that is not a scenario, such as a flag, cannot be validated again. Only names and values are suggested for it.
    const simple = fixes.filter(({ edits }) => edits.every(({ kind }) => kind === 'replace'));
    const plain = simple.filter(({ rank }) => rank === simple[0]!.rank);
    const problem: Reported = {
      severity,
      file: source.file,
      line,
      column,
      length,
      message,
      ...(plain.length === 0 ? otherwise : { expected, suggestion: suggestionOf(plain.map(({ words }) => words)) }),
      ...(fixes.length > 0 && severity === 'error' && { remedy: { fixes, expected, otherwise } }),
      ...(advice.isSyntax && { isSyntax: true }),
      flag: source.flag,
      ...(advice.isNote && { isNote: true }),
      ...(advice.code && { code: advice.code }),
      ...(advice.check && { check: advice.check }),
      ...(advice.lines?.length && { lines: advice.lines }),
      ...(source.base && { base: { ...source.base, text: source.text } }),
    };
    this.keep(problem);
  }

  /** Adds all problems of another collection. */
  include(other: Problems): void {
    for (const problem of other.found.values()) this.keep(problem);
  }

  private keep(problem: Reported): void {
    const { severity, flag, file, line, column, message } = problem;
    const identity = JSON.stringify([severity, flag, file, line, column, message]);
    if (!this.found.has(identity)) this.found.set(identity, problem);
  }

  private sorted(severity: Problem['severity']): readonly Reported[] {
    const some = [...this.found.values()].filter((problem) => problem.severity === severity);
    return some.sort(
      (a, b) =>
        Number(a.flag !== null) - Number(b.flag !== null) ||
        depthOf(a) - depthOf(b) ||
        a.line - b.line ||
        a.column - b.column,
    );
  }
}

/** Returns the first line of a span, and the columns of that line that the span covers. */
export function placeOf({ source, start, end }: Span): { line: number; column: number; length: number } {
  const { text, lineStarts } = source;
  const from = Math.max(0, Math.min(start, text.length));
  const line = lineAt(lineStarts, from);
  const lineEnd = lineStarts[line] ?? text.length;
  const covered = text.slice(from, Math.min(end, lineEnd)).trimEnd();
  return { line, column: from - lineStarts[line - 1]! + 1, length: Math.max(1, covered.length) };
}

/** Returns the 1-based number of the line that contains an offset, using binary search. */
function lineAt(lineStarts: readonly number[], offset: number): number {
  return Math.max(1, countUpTo(lineStarts, offset));
}

/** Returns the position of a span in the scenario's own file. */
export function positionOf(span: Span): { readonly line: number; readonly column: number } {
  if (span.source.base !== undefined) return { line: span.source.base.extendsLine, column: 1 };
  const { line, column } = placeOf(span);
  return { line, column };
}

/** Formats the standard suggestion for an unknown name. */
export function didYouMean(name: string | null): string | null {
  return name === null ? null : `Did you mean '${name}'?`;
}
