/**
 * Keeps the results of `prepare` on disk, for all seeds, workers and later commands. An entry is found by the command
 * and its settings. It is used only if every real file that the command looked at is as it was.
 */
import { release } from 'node:os';
import { deserialize, serialize } from 'node:v8';
import { printable } from '../../../core/base/text/display.ts';
import { buildIdentity } from '../../../io/build-identity.ts';
import { readCached, writeCached } from '../../../io/cache.ts';
import { userCode } from '../../../io/process-state.ts';
import { type DirectoryImage, type Image, PAGE_BYTES } from '../../os/fs/image.ts';
import type { Prepared } from '../../servers/preparation.ts';
import { type InstalledSoftware, type Observations, processorModel } from './installed-software.ts';

const [FIRST_NOTICE_SECONDS, NOTICE_EVERY_SECONDS] = [5, 30];
const COMMAND_SHOWN = 60;
const ZEROS = new Uint8Array(PAGE_BYTES);

interface Entry extends Prepared {
  /** The build of splitbrain, the processor and the kernel. */
  readonly platform: string;
  readonly observations: Observations;
}

/** @param key everything that the result depends on, apart from the platform and the installed software */
export function cachedPreparation(
  { key, command }: { readonly key: string; readonly command: readonly string[] },
  software: InstalledSoftware,
  prepare: (onStep: () => void) => Prepared,
): Prepared {
  const build = buildIdentity();
  const platform = JSON.stringify([build, processorModel(), release()]);
  const name = `${software.scenarioDirectory} ${key}`;
  const kept = build === null ? null : entryIn(readCached(name, 'prepared'));
  if (kept?.platform === platform && software.isUnchanged(kept.observations)) return kept;
  const { result, observations } = software.observe(() => prepare(progressOf(command)));
  const image = plainImage(result.image) as DirectoryImage;
  const bytes = serialize({ ...result, image, platform, observations } satisfies Entry);
  writeCached(name, bytes, 'prepared');
  // The first run also uses the stored form, so that a run cannot depend on whether the cache had the entry.
  return entryIn(bytes)!;
}

function entryIn(bytes: Buffer | null): Entry | null {
  try {
    return bytes && (deserialize(bytes) as Entry);
  } catch {
    // A newer version of Node has written the entry.
    return null;
  }
}

/** Reads all directories of an image. Serialisation keeps shared objects shared, and therefore keeps hard links. */
function plainImage(image: Image, seen = new Map<Image, Image>()): Image {
  const convert = (): Image => {
    if (image.type === 'directory') {
      const names = [...image.entries.keys()];
      return { ...image, entries: new Map(names.map((name) => [name, plainImage(image.entries.get(name)!, seen)])) };
    }
    if (image.type !== 'file') return image;
    // Databases fill their logs with zeros in advance.
    const pages = [...image.pages].map(([at, page]) => [at, Buffer.compare(page, ZEROS) === 0 ? ZEROS : page] as const);
    return { ...image, pages: new Map(pages) };
  };
  return seen.getOrInsertComputed(image, convert);
}

function progressOf(command: readonly string[]): () => void {
  const start = performance.now();
  const text = printable(command.join(' '));
  const shown = text.length > COMMAND_SHOWN ? `${text.slice(0, COMMAND_SHOWN)}...` : text;
  let seconds = FIRST_NOTICE_SECONDS;
  return () => {
    if (performance.now() - start < 1000 * seconds) return;
    const note = seconds === FIRST_NOTICE_SECONDS ? ' Later runs use the cached result.' : '';
    userCode.onNotice?.(`Preparing with ${shown} (${seconds} s).${note}`);
    seconds += NOTICE_EVERY_SECONDS;
  };
}
