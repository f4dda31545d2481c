import type { FileRecord } from '../../os/fs/storage.js';
import { plural } from '../terminal/text.js';

/** Returns the entry as a file record if it belongs to the log that stores a node's files, and null otherwise. */
export function fileRecordOf(log: unknown, entry: unknown): FileRecord | null {
  return log === 'files' && typeof entry === 'object' && entry !== null && 'op' in entry ? (entry as FileRecord) : null;
}

/** Paths are stored with one character per byte. */
export function pathInWords(path: string): string {
  return new TextDecoder().decode(Uint8Array.from(path, (byte) => byte.charCodeAt(0))) || '/';
}

/** Describes a change to a file. Returns null for any other log entry. */
export function fileRecordInWords(log: unknown, entry: unknown): string | null {
  const record = fileRecordOf(log, entry);
  if (record === null) return null;
  if (record.op === 'start') return 'starts changing files';
  if (typeof record.path !== 'string') return null;
  const path = pathInWords(record.path);
  switch (record.op) {
    case 'write':
      return `writes ${plural(record.data.length, 'byte')} to ${path} at offset ${record.at}`;
    case 'truncate':
      return `truncates ${path} to ${plural(record.size, 'byte')}`;
    case 'sync':
      return `starts to sync ${path}`;
    case 'create':
    case 'link':
      return `creates ${path}`;
    case 'mkdir':
      return `creates the directory ${path}`;
    case 'rename':
      return `renames ${path} to ${pathInWords(record.newPath)}`;
    case 'remove':
      return `removes ${path}`;
    default:
      return null;
  }
}
