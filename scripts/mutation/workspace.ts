// The copy of the repository in which the mutants run, and which stores finished work.
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { join, sep } from 'node:path';
import picomatch from 'picomatch';
import { type Mutant, withMutants } from './mutants.ts';

const COPIED = ['src', 'test', 'scripts'];

export function filesMatching(root: string, globs: readonly string[]): string[] {
  const inFolder = (folder: string) =>
    fs.readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file));
  const files = COPIED.flatMap(inFolder)
    .filter((file) => file.endsWith('.ts'))
    .map((file) => file.replaceAll(sep, '/'));
  const matches = globs.flatMap((glob) => {
    const isMatch = picomatch(glob);
    const found = files.filter((file) => isMatch(file));
    if (found.length > 0) return found;
    throw new Error(`No TypeScript file matches ${glob}. Give a path or a glob, such as 'src/core/sim/disk/*.ts'.`);
  });
  return [...new Set(matches)].sort();
}

export function digest(...parts: readonly string[]): string {
  return createHash('sha256').update(parts.join('\0')).digest('hex').slice(0, 16);
}

export class Workspace {
  readonly directory: string;

  /** The same code and options give the same workspace. */
  constructor(root: string, options: object, mutants: readonly Mutant[]) {
    const code = filesMatching(root, ['**']).map((file) => fs.readFileSync(join(root, file), 'utf8'));
    this.directory = join(root, '.builds', 'mutation', digest(JSON.stringify(options), ...code));
    if (fs.existsSync(join(this.directory, 'results'))) return;
    this.remove();
    this.copy(root);
    for (const file of new Set(mutants.map((mutant) => mutant.file))) {
      const inFile = mutants.filter((mutant) => mutant.file === file);
      fs.writeFileSync(join(this.directory, file), withMutants(this.read(file), inFile));
    }
    fs.mkdirSync(join(this.directory, 'results'));
  }

  read(file: string): string {
    return fs.readFileSync(join(this.directory, file), 'utf8');
  }

  /** Returns the result of some work, which is done only if an interrupted command has not already done it. */
  async once<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
    const file = join(this.directory, 'results', digest(name));
    if (!fs.existsSync(file)) {
      fs.writeFileSync(`${file}.partial`, JSON.stringify(await work()));
      fs.renameSync(`${file}.partial`, file);
    }
    return JSON.parse(fs.readFileSync(file, 'utf8'));
  }

  remove(): void {
    fs.rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  private copy(root: string): void {
    fs.mkdirSync(this.directory, { recursive: true });
    for (const entry of fs.readdirSync(root, { withFileTypes: true })) {
      if (entry.name.startsWith('.')) continue;
      const from = join(root, entry.name);
      const to = join(this.directory, entry.name);
      if (entry.isFile() || COPIED.includes(entry.name)) fs.cpSync(from, to, { recursive: true });
      else fs.symlinkSync(from, to, 'junction');
    }
  }
}
