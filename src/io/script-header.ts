import { closeSync, openSync, readSync, statSync } from 'node:fs';

const HEADER_BYTES = 512;

/** Returns the start of a file with one character per byte, or '' if the path names no regular file. */
export function headerOf(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return '';
  const [fd, start] = [openSync(path, 'r'), Buffer.alloc(HEADER_BYTES)];
  const length = readSync(fd, start);
  closeSync(fd);
  return start.toString('latin1', 0, length);
}

/**
 * Returns the reason why the system cannot follow the `#!` line of a script, or null. A carriage return after an option
 * is accepted, because some interpreters ignore it.
 *
 * @param shown the file as messages name it
 */
export function problemWithInterpreterLine(shown: string, header: string): string | null {
  if (/^(\xef\xbb\xbf|\xff\xfe|\xfe\xff)#!/.test(header.replaceAll('\0', '')))
    return `${shown} has a byte order mark before its #! line: save it as UTF-8 without the mark`;
  if (/^#![ \t]*(\S*\/env[ \t]+)?[^\s-]\S*\r/.test(header))
    return `${shown} has Windows line endings, which change the name of its interpreter: save it with LF line endings`;
  return null;
}
