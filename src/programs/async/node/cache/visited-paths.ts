import { basename, dirname, join } from 'node:path';
import { kindOf } from '../../../../io/files.ts';
import { remembering } from '../project.ts';
import { ANY_STEM, entriesMatching, type Inputs, realPathOf, stemOf } from './input-state.ts';

/** Collects the files that a search reads, and the names that it looks up. */
export class VisitedPaths {
  private readonly files = new Set<string>();
  private readonly stems = new Map<string, Set<string>>();
  private readonly trees = new Set<string | null>();
  private readonly kindOf = remembering(kindOf);

  /** Records that it matters whether a path exists, with any extension that an import may leave out. */
  lookUp(path: string): void {
    const directory = dirname(path);
    if (directory === path) return;
    if (this.enter(directory)) {
      const stems = this.stems.get(directory) ?? new Set();
      this.stems.set(directory, stems.add(stemOf(basename(path))));
    }
  }

  /** Returns whether a directory exists. If it does not, one lookup stands for everything below it. */
  enter(directory: string): boolean {
    const exists = this.kindOf(directory) === 'directory';
    if (!exists) this.lookUp(directory);
    return exists;
  }

  /** Records that every name in and below a directory matters. */
  lookUpTree(directory: string): void {
    this.lookUp(join(directory, ANY_STEM));
    // Symbolic links can form a cycle.
    const real = realPathOf(directory);
    if (this.trees.has(real)) return;
    this.trees.add(real);
    for (const entry of entriesMatching(directory, [ANY_STEM]))
      if (!entry.isFile()) this.lookUpTree(join(directory, entry.name));
  }

  /** Records that the contents of a file matter. Returns whether it exists. */
  read(file: string): boolean {
    this.lookUp(file);
    const exists = this.kindOf(file) === 'file';
    if (exists) this.files.add(file);
    return exists;
  }

  /** Whether the lookups lead to all of these files. */
  hasFound(files: readonly string[]): boolean {
    const matches = [...this.stems].flatMap(([directory, stems]) =>
      entriesMatching(directory, [...stems]).map(({ name }) => join(directory, name)),
    );
    const found = new Set(matches.map(realPathOf));
    found.delete(null);
    return files.every((file) => found.has(realPathOf(file)));
  }

  list(): Pick<Inputs, 'files' | 'lookups'> {
    const directories = [...this.stems.keys()].sort();
    return {
      files: [...this.files].sort(),
      lookups: directories.map((directory) => [directory, [...this.stems.get(directory)!].sort()]),
    };
  }
}
