/** A statement or function in a user's source file, and how often it ran. */
export interface Counted {
  readonly kind: 'statement' | 'function';
  /** An absolute path. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The name of a function, if it has one. */
  readonly name?: string | undefined;
  readonly count: number;
}

/** The coverage of one source file, in the order of its lines. */
export interface FileCoverage {
  readonly file: string;
  readonly statements: readonly Counted[];
  readonly functions: readonly Counted[];
}

/** Adds up the counts of several workers, or of several bundles that contain the same file. */
export function byFile(counts: readonly Counted[]): readonly FileCoverage[] {
  const totals = new Map<string, Counted>();
  for (const each of counts) {
    const key = JSON.stringify([each.kind, each.file, each.line, each.column]);
    totals.set(key, { ...each, count: each.count + (totals.get(key)?.count ?? 0) });
  }
  const sorted = [...totals.values()].sort((a, b) => a.line - b.line || a.column - b.column);
  return [...new Set(sorted.map(({ file }) => file))].sort().map((file) => ({
    file,
    statements: sorted.filter((each) => each.file === file && each.kind === 'statement'),
    functions: sorted.filter((each) => each.file === file && each.kind === 'function'),
  }));
}

/** A line has the count of its rarest statement, so `if (isStale) return;` is covered only once it has returned. */
export function lineCounts({ statements }: FileCoverage): readonly (readonly [line: number, count: number])[] {
  const counts = new Map<number, number>();
  for (const { line, count } of statements) counts.set(line, Math.min(count, counts.get(line) ?? count));
  return [...counts];
}
