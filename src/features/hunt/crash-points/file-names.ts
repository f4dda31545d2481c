import { entryOf } from '../../../runner/sweep/tally.js';

/** A directory with more names than this has random names, or a file for each key. */
const MOST_NAMES = 24;
/** Digits, long hexadecimal numbers, and characters that a pattern cannot safely contain. */
const VARIABLE_PART = /(?:[\da-f-]{8,}|[^a-z._-])+/gi;

/** Maps the paths of files that serve one purpose, such as `wal.1` and `wal.2`, to one path pattern. */
export class FileNames {
  private readonly byDirectory = new Map<string, Set<string>>();

  patternOf(path: string): string {
    let pattern = '';
    for (const name of path.split('/').slice(1)) {
      const known = entryOf(this.byDirectory, pattern, () => new Set<string>());
      const general = name.replace(VARIABLE_PART, '*');
      if (known.size < MOST_NAMES) known.add(general);
      pattern += `/${known.has(general) ? general : '*'}`;
    }
    return pattern;
  }
}
