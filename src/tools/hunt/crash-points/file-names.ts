/** A directory with more names than this has random names, or a file for each key. */
const MOST_NAMES = 24;
/** Digits, long hexadecimal numbers, and characters that a pattern cannot safely contain. */
const VARIABLE_PART = /(?:[\da-f-]{8,}|[^a-z._-])+/gi;
const EXTENSION = /\.[a-z]{1,4}$/;

/** The form of some names that have a random middle part, such as those of `mkstemp`. */
export interface RandomName {
  readonly prefix: string;
  readonly suffix: string;
  readonly length: number;
  /** The fixed names that have this length. */
  readonly except: readonly string[];
}

/** Finds the random names by comparing the paths of two runs that have different seeds. */
export function randomNamesIn(paths: readonly string[], otherPaths: readonly string[]): readonly RandomName[] {
  const [own, other] = [namesIn(paths), namesIn(otherPaths)];
  const general = [own, other].map((names) => new Set([...names].map(withoutNumbers)));
  const isFixed = (name: string) => general.every((names) => names.has(withoutNumbers(name)));
  const all = [...new Set([...own, ...other])];
  const groups = Map.groupBy(
    all.filter((name) => !isFixed(name)),
    (name) => `${name.length} ${EXTENSION.exec(name)}`,
  );
  return [...groups.values()]
    .filter((names) => names.some((name) => own.has(name)) && names.some((name) => other.has(name)))
    .map((names) => {
      const characters = [...names[0]!];
      const { length } = characters;
      const varies = (character: string, at: number) => names.some((name) => name[at] !== character);
      return {
        prefix: names[0]!.slice(0, characters.findIndex(varies)),
        suffix: names[0]!.slice(characters.findLastIndex(varies) + 1),
        length,
        except: [...own].filter((name) => name.length === length && other.has(name)),
      };
    });
}

function namesIn(paths: readonly string[]): ReadonlySet<string> {
  return new Set(paths.flatMap((path) => path.split('/')));
}

function withoutNumbers(name: string): string {
  return name.replace(VARIABLE_PART, '*');
}

/** Maps the paths of files that serve one purpose, such as `wal.1` and `wal.2`, to one path pattern. */
export class FileNames {
  private readonly byDirectory = new Map<string, Set<string>>();
  private readonly random: readonly RandomName[];

  constructor(random: readonly RandomName[] = []) {
    this.random = random;
  }

  patternOf(path: string): string {
    let pattern = '';
    for (const name of path.split('/').slice(1)) {
      const known = this.byDirectory.getOrInsertComputed(pattern, () => new Set<string>());
      const general = withoutNumbers(this.withoutRandomPart(name));
      if (known.size < MOST_NAMES) known.add(general);
      pattern += `/${known.has(general) ? general : '*'}`;
    }
    return pattern;
  }

  private withoutRandomPart(name: string): string {
    const form = this.random.find(
      ({ prefix, suffix, length, except }) =>
        name.length === length && name.startsWith(prefix) && name.endsWith(suffix) && !except.includes(name),
    );
    return form === undefined ? name : `${form.prefix}*${form.suffix}`;
  }
}
