// The programs, as steps for guest.mjs. A digit stands for one sector, and the files `a` and `b` start as `00`.

export type Step =
  | { readonly op: 'create' | 'unlink' | 'sync' | 'awaited-sync'; readonly name: string }
  | { readonly op: 'write'; readonly name: string; readonly sector: number; readonly digits: string }
  | { readonly op: 'rename'; readonly name: string; readonly to: string }
  | { readonly op: 'sleep'; readonly ms: number }
  | { readonly op: 'yield' };

const create = (name: string): Step => ({ op: 'create', name });
const unlink = (name: string): Step => ({ op: 'unlink', name });
const rename = (name: string, to: string): Step => ({ op: 'rename', name, to });
const sync = (name: string): Step => ({ op: 'sync', name });
const awaitedSync = (name: string): Step => ({ op: 'awaited-sync', name });
const SLEEP: Step = { op: 'sleep', ms: 4 };
const YIELD: Step = { op: 'yield' };

/** A record has two sectors, so that it can tear. */
const RECORD_SECTORS = 2;

function write(name: string, round: number, sector = 0): Step {
  return { op: 'write', name, sector, digits: String(round).repeat(RECORD_SECTORS) };
}

function append(name: string, round: number): Step {
  return write(name, round, round * RECORD_SECTORS);
}

function rounds(count: number, stepsOf: (round: number) => readonly Step[]): readonly Step[] {
  return Array.from({ length: count }, (_, index) => stepsOf(index + 1)).flat();
}

export const FOUR_APPENDS = rounds(4, (n) => [append('a', n), sync('a')]);

export const PROGRAMS: Readonly<Record<string, readonly Step[]>> = {
  'appends to a file': FOUR_APPENDS,
  'appends to two files': rounds(2, (n) => [append('a', n), sync('a'), append('b', n), sync('b')]),
  'syncs one of two files': rounds(4, (n) => [append('a', n), append('b', n), sync('b')]),
  'replaces a file': rounds(2, (n) => [create('t'), write('t', n), sync('t'), rename('t', 'a'), sync('.')]),
  'renames an unsynced file': rounds(3, (n) => [create('t'), write('t', n), rename('t', 'a'), sync('.')]),
  'overwrites a file': rounds(2, (n) => [append('a', n), sync('a'), write('b', n), sync('b')]),
  'removes the old copy last': [create('c'), write('c', 1), sync('c'), sync('.'), unlink('a'), sync('.')],
  'removes the old copy first': [unlink('a'), sync('.'), create('c'), write('c', 1), sync('c'), sync('.')],
  'sleeps between rounds': rounds(2, (n) => [append('a', n), sync('a'), append('b', n), sync('b'), SLEEP]),
  'yields between syncs': rounds(2, (n) => [append('a', n), sync('a'), YIELD, append('b', n), sync('b')]),
  'yields with unsynced data': rounds(4, (n) => [append('a', n), append('b', n), sync('b'), YIELD]),
  'awaits its last sync': [...FOUR_APPENDS, append('b', 1), awaitedSync('b')],
  'awaits its first sync': [append('b', 1), awaitedSync('b'), ...FOUR_APPENDS],
  'syncs once': [append('a', 1), sync('a')],
  'syncs an unchanged directory': [append('a', 1), sync('a'), sync('.')],
};
