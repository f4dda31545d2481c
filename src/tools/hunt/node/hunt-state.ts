import { closeSync, existsSync, openSync, rmSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { withoutSecrets } from '../../../core/base/text/secrets.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { makeDirectory, reasonOf, writeFileAtomically } from '../../../io/sink.ts';
import { OutputError } from '../../../io/write-all.ts';
import type { Corpus } from '../../../operations/store/corpus/corpus.ts';
import { count, parseDocument, readJson } from '../../../operations/store/formats/read-document.ts';
import { migrate } from '../../../operations/store/migrations/formats.ts';

/** The position of a hunt, from which a later hunt resumes. */
export interface HuntPosition {
  /** The next seed to run. */
  readonly next: number;
  /** The coverage marks that have been reached. */
  readonly marks: readonly string[];
}

/** Identifies a hunt by its flags. A corpus is committed, so it stores the masked form. */
export interface HuntKey {
  readonly plain: string;
  readonly masked: string;
}

export const START: HuntPosition = { next: 1, marks: [] };

const FILE = 'hunts.json';
const HINT = 'Delete the file to restart the hunts from the beginning.';
/**
 * The lock is held only for one read and one write, so a lock older than this must have been left by a process that
 * died.
 */
const STALE_LOCK_MS = 10_000;

const schema = v.object({
  kind: v.literal('hunts'),
  hunts: v.record(v.string(), v.object({ next: v.pipe(count, v.minValue(1)), marks: v.array(v.string()) })),
});

/** @throws UsageError if the corpus cannot be created, or its state is corrupted */
export function readPosition(corpus: Corpus, hunt: HuntKey): HuntPosition {
  try {
    makeDirectory(corpus.directory);
  } catch (error) {
    throw new UsageError((error as Error).message, '--corpus takes a directory, for example: --corpus hunts');
  }
  return positionIn(readHunts(corpus.pathOf(FILE)), hunt);
}

/** Merges one hunt's position into the state file. Other hunts may have changed that file since this hunt read it. */
export async function savePosition(corpus: Corpus, hunt: HuntKey, position: HuntPosition): Promise<void> {
  const file = corpus.pathOf(FILE);
  const lock = corpus.pathOf(`.${FILE}.lock`);
  while (!acquire(lock)) await sleep(20);
  try {
    const hunts = readHunts(file);
    const { next, marks } = positionIn(hunts, hunt);
    const { [hunt.plain]: _, ...others } = hunts;
    const merged = { next: Math.max(next, position.next), marks: [...new Set([...marks, ...position.marks])].sort() };
    const document = {
      schemaVersion: 1,
      kind: 'hunts',
      hunts: { ...others, [hunt.masked]: merged },
    };
    await writeFileAtomically(file, [`${withoutSecrets(JSON.stringify(document, null, 2), 'structured')}\n`]);
  } finally {
    rmSync(lock, { force: true });
  }
}

function positionIn(hunts: Readonly<Record<string, HuntPosition>>, { plain, masked }: HuntKey): HuntPosition {
  return hunts[masked] ?? hunts[plain] ?? START;
}

function acquire(lock: string): boolean {
  try {
    closeSync(openSync(lock, 'wx'));
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw new OutputError(lock, reasonOf(error, lock));
    const createdMs = statSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Math.abs(Date.now() - createdMs) > STALE_LOCK_MS) rmSync(lock, { force: true });
    return false;
  }
}

function readHunts(file: string): Readonly<Record<string, HuntPosition>> {
  if (!existsSync(file)) return {};
  const stored = parseDocument(v.looseObject({ kind: schema.entries.kind }), readJson(file, HINT), file, HINT);
  return parseDocument(schema, migrate(stored, [], file), file, HINT).hunts;
}
