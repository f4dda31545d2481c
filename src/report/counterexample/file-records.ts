import type { FileRecord } from '../../os/fs/storage.js';

/** Returns an entry of the log in which a node keeps its files, or null for an entry of any other log. */
export function fileRecordOf(log: unknown, entry: unknown): FileRecord | null {
  return log === 'files' && typeof entry === 'object' && entry !== null && 'op' in entry ? (entry as FileRecord) : null;
}

/** Describes a change to a file. Returns null for any other log entry. */
export function fileRecordInWords(log: unknown, entry: unknown): string | null {
  const record = fileRecordOf(log, entry);
  if (record === null) return null;
  if (record.op === 'start') return 'starts changing files';
  if (typeof record.path !== 'string') return null;
  // Paths are stored with one character per byte.
  const decoded = (path: string) => new TextDecoder().decode(Uint8Array.from(path, (byte) => byte.charCodeAt(0)));
  const path = decoded(record.path) || '/';
  switch (record.op) {
    case 'write':
      return `writes ${record.data.length} bytes to ${path} at offset ${record.at}`;
    case 'truncate':
      return `truncates ${path} to ${record.size} bytes`;
    case 'sync':
      return `starts to sync ${path}`;
    case 'create':
    case 'link':
      return `creates ${path}`;
    case 'mkdir':
      return `creates the directory ${path}`;
    case 'rename':
      return `renames ${path} to ${decoded(record.newPath)}`;
    case 'remove':
      return `removes ${path}`;
    default:
      return null;
  }
}
