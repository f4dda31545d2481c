import type { Fields } from '../../../../core/histories/fields.ts';
import { EdnReader } from './edn.ts';

/** Matches `0 :invoke :write 3`, separated by tabs or spaces, after any logger prefix. */
const event = /(?:^|\s)(\d+|:[\w-]+)\s+:(invoke|ok|fail|info)\s+:(\S+)(?:\s+(.*))?$/;

/** Whether a line starts like an event, whatever its process is. */
export function resemblesEvent(text: string): boolean {
  return /^\s*\w+\s+:?(invoke|ok|fail)\s+:?\w/.test(text);
}

/** Parses a line of Jepsen's human-readable log. Returns null if the line has no event. */
export function parseLogLine(text: string): Fields | null {
  const found = event.exec(text);
  if (found === null) return null;
  const [, process, type, f, rest = ''] = found;
  return { process: process!, type: type!, f: f!, value: rest === '' ? null : new EdnReader(rest).readValue() };
}
