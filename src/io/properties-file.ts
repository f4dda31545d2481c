import { existsSync, readFileSync } from 'node:fs';
import { UsageError } from '../core/options/usage-error.ts';
import { noSuchFile } from './files.ts';
import { declareInputs } from './input-guard.ts';

/** The byte order marks, as they look in ISO 8859-1. */
const UTF_8_MARK = '\xef\xbb\xbf';
const UTF_16_MARK = /^(\xff\xfe|\xfe\xff)/;

/**
 * Reads a file of Java properties as ZooKeeper does, in ISO 8859-1. Characters beyond ASCII are returned as escapes, so
 * the text means the same in whatever encoding it is written again.
 *
 * @param shown the file as messages name it
 * @throws UsageError if the file is missing, or if a byte order mark hides a setting from Java
 */
export function readProperties(file: string, shown: string): string {
  declareInputs([file]);
  if (!existsSync(file)) throw noSuchFile(file, undefined);
  const text = latin1Of(file);
  const remedy = 'Save the file as ASCII or ISO 8859-1, without a byte order mark.';
  if (UTF_16_MARK.test(text) || text.includes('\0'))
    throw new UsageError(`${shown} is in UTF-16 or is not text, so ZooKeeper would find no setting in it.`, remedy);
  const hasMark = text.startsWith(UTF_8_MARK);
  const content = hasMark ? text.slice(UTF_8_MARK.length) : text;
  const hidden = hasMark ? /^[ \t]*([\w.-]+)/.exec(content)?.[1] : undefined;
  if (hidden !== undefined)
    throw new UsageError(`${shown}:1 starts with a byte order mark, so ZooKeeper would ignore '${hidden}'.`, remedy);
  return content.replace(/[\x80-\xff]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);
}

function latin1Of(file: string): string {
  try {
    return readFileSync(file, 'latin1');
  } catch (error) {
    throw new UsageError(`Cannot read ${file}: ${(error as Error).message}.`);
  }
}
