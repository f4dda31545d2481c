/**
 * Enumerates what a crash may leave of a short program. It shares no code with the file system.
 *
 * - fsync(2): a sync makes a file's data and size durable. Its name is durable only after a sync of the directory.
 * - Linux's admin-guide/ext4: with `data=ordered`, data is written before the metadata that refers to it is committed.
 *   With `auto_da_alloc`, the data of a file is written before a rename by which it replaces another.
 * - docs/reference/machine.md: sectors survive independently, the changes to one directory survive in order, and a sync on ext4
 *   commits the journal up to the last change of the synced file.
 *
 * A file's content has one letter for each sector.
 */

export const ZERO = '\0';

export interface Operation {
  /** A write creates its file, and a write or a rename creates the directory `d`. */
  readonly verb: 'write' | 'truncate' | 'sync' | 'sync-directory' | 'rename' | 'remove';
  readonly path: string;
  readonly newPath: string;
  /** The first sector of a write, or the size after a truncation. */
  readonly at: number;
  readonly length: number;
}

export const directoryOf = (path: string) => (path.startsWith('d/') ? 'd' : '.');
export const letterOf = (index: number) => String.fromCharCode(65 + index);
export const show = (files: readonly (readonly [string, string])[]) => JSON.stringify(files.toSorted());

const range = (from: number, to: number) => Array.from({ length: Math.max(0, to - from + 1) }, (_, n) => from + n);
const product = <T>(choices: readonly (readonly T[])[]): T[][] =>
  choices.reduce<T[][]>((rows, options) => rows.flatMap((row) => options.map((each) => [...row, each])), [[]]);

/** The content of a file after one change. A truncation has no `end`. */
interface Version {
  readonly text: string;
  readonly at: number;
  readonly end?: number;
  readonly change?: Change;
}

interface File {
  readonly versions: Version[];
  synced: number;
  /** The last change that a sync of the file commits on ext4. */
  last: Change | undefined;
}

/** A change to names or, on ext4, a truncation. */
interface Change {
  readonly directories: readonly string[];
  readonly names: readonly (readonly [string, File | undefined])[];
  readonly flushes?: readonly [File, number] | false;
}

function run(operations: readonly Operation[], isExt4: boolean) {
  const [changes, required, names] = [[] as Change[], new Set<Change | undefined>(), new Map<string, File>()];
  const add = (change: Change, file?: File) => {
    changes.push(change);
    for (const [path, each] of change.names) each ? names.set(path, each) : names.delete(path);
    if (file) file.last = change;
    return change;
  };
  const lastIn = (directory: string) => changes.findLast(({ directories }) => directories.includes(directory));
  const prepare = (path: string) => {
    if (directoryOf(path) === 'd' && !lastIn('d')) add({ directories: ['.', 'd'], names: [] });
    return directoryOf(path);
  };
  for (const [index, { verb, path, newPath, at, length }] of operations.entries()) {
    if (verb === 'write' && !names.has(path))
      add({
        directories: [prepare(path)],
        names: [[path, { versions: [{ text: '', at: 0 }], synced: 0, last: undefined }]],
      });
    const file = names.get(path);
    if (verb === 'sync-directory') required.add(lastIn(directoryOf(path)));
    if (file === undefined) continue;
    const { versions } = file;
    const padded = versions.at(-1)!.text.padEnd(at, ZERO);
    if (verb === 'write') {
      const text = padded.slice(0, at) + letterOf(index).repeat(length) + padded.slice(at + length);
      versions.push({ text, at, end: at + length });
      file.last = changes.at(-1);
    } else if (verb === 'truncate' && at !== versions.at(-1)!.text.length) {
      const journalled = isExt4 && { change: add({ directories: [], names: [] }, file) };
      versions.push({ text: padded.slice(0, at), at, ...journalled });
    } else if (verb === 'sync') {
      file.synced = versions.length - 1;
      if (isExt4) required.add(file.last);
    } else if (verb === 'remove') add({ directories: [directoryOf(path)], names: [[path, undefined]] });
    else if (verb === 'rename' && newPath !== path) {
      const flushes = isExt4 && names.has(newPath) && ([file, versions.length - 1] as const);
      const directories = [directoryOf(path), prepare(newPath)];
      add(
        {
          directories,
          names: [
            [path, undefined],
            [newPath, file],
          ],
          flushes,
        },
        file,
      );
    }
  }
  return { changes, required };
}

/** Returns the contents of a file whose size is that of version `sized`, or lies within the write that follows it. */
function contentsAt(versions: readonly Version[], first: number, sized: number, isExt4: boolean): string[] {
  const [{ length }, next] = [versions[sized]!.text, versions[sized + 1]];
  const sizes = [length, ...(next?.end === undefined ? [] : range(Math.max(length, next.at) + 1, next.end - 1))];
  const before = (index: number) => versions[index - 1]!.text.length;
  const all = range(first + 1, versions.length - 1);
  const lastTruncation = all.findLast((index) => index <= sized && versions[index]!.end === undefined) ?? first;
  return sizes.flatMap((size) => {
    const sectors = range(0, size - 1).map((sector) => {
      const removals = all.filter((index) => {
        const { at, end } = versions[index]!;
        return end === undefined && at <= sector && at < before(index);
      });
      // ext4 writes appended data before the size that the append has set, but a truncation sets a size at once.
      const appends = range(lastTruncation + 1, sized + (size > length ? 1 : 0)).filter((index) => {
        const { at, end } = versions[index]!;
        return isExt4 && before(index) <= sector && at <= sector && sector < end!;
      });
      const oldest = Math.max(first, ...removals.filter((index) => index <= sized), ...appends);
      const newest = (removals.find((index) => index > sized) ?? versions.length) - 1;
      return [...new Set(range(oldest, newest).map((index) => versions[index]!.text[sector] ?? ZERO))];
    });
    return product(sectors).map((letters) => letters.join(''));
  });
}

export function legalStates(operations: readonly Operation[], isExt4: boolean): Set<string> {
  const { changes, required } = run(operations, isExt4);
  const isOrdered = (a: Change, b: Change) => isExt4 || a.directories.some((each) => b.directories.includes(each));
  let survivors: Change[][] = [[]];
  for (const [index, change] of changes.entries()) {
    const needed = changes.slice(0, index).filter((earlier) => isOrdered(earlier, change));
    const kept = survivors.filter((set) => needed.every((each) => set.includes(each))).map((set) => [...set, change]);
    survivors = required.has(change) ? kept : [...survivors, ...kept];
  }
  const states = survivors.flatMap((kept) => {
    const flushed = new Map(kept.flatMap(({ flushes }) => (flushes ? [flushes] : [])));
    const choices = [...new Map(kept.flatMap(({ names }) => names))].flatMap(([path, file]) => {
      if (file === undefined) return [];
      const { versions, synced } = file;
      const first = Math.max(synced, flushed.get(file) ?? 0);
      const agreesWithJournal = (sized: number) =>
        versions.every(({ change }, index) => !change || kept.includes(change) === index <= sized);
      const sizes = range(first, versions.length - 1).filter(agreesWithJournal);
      const contents = new Set(sizes.flatMap((sized) => contentsAt(versions, first, sized, isExt4)));
      return [[...contents].map((text) => [path, text] as const)];
    });
    return product(choices).map(show);
  });
  return new Set(states);
}
