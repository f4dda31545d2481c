/** Something that was ignored or assumed when a history was read. */
export interface HistoryWarning {
  readonly message: string;
  /** The first line to which the warning applies, or null if it applies to the whole file. */
  readonly line: number | null;
  /** True if it could hide a violation, so that the history cannot pass. */
  readonly isDoubt?: boolean;
}

/** Collects the warnings of one history, and keeps the first of each kind. */
export class Warnings {
  private readonly byKind = new Map<string, HistoryWarning>();
  private readonly onlyForFailures = new Set<string>();

  /** Adds something that cannot make the verdict wrong. */
  add(kind: string, line: number | null, message: string): void {
    if (!this.byKind.has(kind)) this.byKind.set(kind, { message, line });
  }

  /** Adds something that could hide a violation. */
  addDoubt(kind: string, line: number | null, message: string): void {
    if (!this.byKind.get(kind)?.isDoubt) this.byKind.set(kind, { message, line, isDoubt: true });
  }

  /** Adds an assumption that can cause a false alarm, but cannot hide a violation. */
  addForFailure(kind: string, line: number | null, message: string): void {
    this.onlyForFailures.add(kind);
    this.add(kind, line, message);
  }

  list(hasPassed: boolean): readonly HistoryWarning[] {
    return [...this.byKind].flatMap(([kind, warning]) => (hasPassed && this.onlyForFailures.has(kind) ? [] : warning));
  }
}

const LONGEST_SHOWN = 80;

/** Formats a value of the file for a message. */
export function shown(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > LONGEST_SHOWN ? `${text.slice(0, LONGEST_SHOWN)}…` : text;
}
