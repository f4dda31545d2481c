/** What a program may have lacked because of the simulator. */
export interface Gaps {
  /** What the simulator has refused, and the program has not shown that it can do without. */
  readonly refused: readonly string[];
  /** The last paths that the program did not find. */
  readonly missingPaths: readonly string[];
  /** The last missing paths that exist on the real machine. */
  readonly hiddenPaths?: readonly string[];
  /** What the user can do instead. */
  readonly remedy?: string;
}

/** Explains why the simulator may have caused the failure of a node, or returns null if nothing was refused. */
export function describeGaps(name: string, gaps: Gaps | undefined, log: () => readonly string[]): string | null {
  if (gaps === undefined || gaps.refused.length === 0) return null;
  const { refused, missingPaths, remedy } = gaps;
  const logged = log().map((line) => `  ${line}`);
  return [
    `${name} may have failed because it asked for something that is not simulated: ${refused.join('; ')}`,
    ...(logged.length === 0 ? [] : ['From its log:', ...logged]),
    ...(missingPaths.length === 0 ? [] : [`The last paths that it did not find: ${missingPaths.join(', ')}`]),
    ...describeHiddenPaths(gaps),
    ...(remedy === undefined ? [] : [remedy]),
  ].join('\n');
}

/** A product's settings often link to each other, so the hint mounts its whole directory, such as /etc/php. */
export function describeHiddenPaths(gaps: Gaps | undefined): readonly string[] {
  const paths = gaps?.hiddenPaths ?? [];
  if (paths.length === 0) return [];
  const mounts = new Set(paths.map((path) => /^\/(etc|var\/lib)\/[^/]+/.exec(path)?.[0] ?? path));
  return [
    `It did not find ${paths.join(', ')}, which only the real machine has. If that is the cause, add 'mounts: [${[...mounts].join(', ')}]' to 'protocol'.`,
  ];
}
