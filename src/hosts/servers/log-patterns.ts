import type { Fields } from '../../checkers/histories/fields.js';
import { parseExact, stringifyExact } from '../../models/exact-json.js';
import type { Host } from '../../sim/node.js';
import { ProgramError } from '../shared/errors.js';
import type { Kind } from '../shared/observations/kinds.js';
import type { ObservationReporter } from '../shared/observations/reporter.js';
import { excerptOf } from './events/events-file.js';

/** What a log line means. The groups `role` and `epoch` of the expression give a role and its epoch. */
export interface LogPattern {
  /** The source of a regular expression. */
  readonly match: string;
  readonly role?: string;
  readonly mark?: string;
  /** If set, the groups and `with` are the fields of this observation instead. */
  readonly observe?: Kind;
  readonly with?: Fields;
}

/** The rest of a longer line is not searched. */
const LONGEST_LINE = 16_384;

/** The fields of a structured log line that the trace already shows, or that only locate its source. */
const OMITTED_FIELDS = ['ts', 'time', 'timestamp', '@timestamp', 'caller', 'source', 'stacktrace'];

/** Rewrites a JSON line from a structured logger, such as zap or slog, as its level, its message and `key=value` pairs. */
export function readableLine(line: string): string {
  if (!line.startsWith('{"')) return line;
  try {
    const { level, msg, ...fields } = parseExact(line) as Readonly<Record<string, unknown>>;
    if (typeof level !== 'string' || typeof msg !== 'string') return line;
    const pairs = Object.entries(fields)
      .filter(([key]) => !OMITTED_FIELDS.includes(key))
      .map(
        ([key, value]) => `${key}=${typeof value === 'string' && /^\S+$/.test(value) ? value : stringifyExact(value)}`,
      );
    return [`${level}: ${msg}`, ...pairs].join(' ');
  } catch {
    return line;
  }
}

/** Turns the log of one process into observations. */
export class LogReader {
  private readonly patterns: readonly (LogPattern & { readonly expression: RegExp })[];
  private readonly decoder = new TextDecoder();
  private text = '';

  constructor(patterns: readonly LogPattern[]) {
    this.patterns = patterns.map((pattern) => ({ ...pattern, expression: new RegExp(pattern.match) }));
  }

  add(bytes: Uint8Array): void {
    if (this.patterns.length > 0) this.text += this.decoder.decode(bytes, { stream: true });
  }

  /** Matches each new, complete log line against the patterns, and reports the resulting observations. */
  report(host: Pick<Host, 'mark' | 'id' | 'nodeName'>, reporter: ObservationReporter): void {
    if (this.text === '') return;
    const lines = this.text.split(/\r?\n/).map((line) => line.slice(0, LONGEST_LINE));
    this.text = lines.pop()!;
    for (const line of lines) {
      for (const pattern of this.patterns) {
        const found = pattern.expression.exec(line);
        if (found === null) continue;
        if (pattern.mark !== undefined) host.mark(pattern.mark);
        if (pattern.observe === undefined) reportRole(pattern, found, reporter);
        else reportObservation(pattern, found, reporter, host.nodeName!(host.id));
      }
    }
  }
}

function reportRole(pattern: LogPattern, { groups }: RegExpExecArray, reporter: ObservationReporter): void {
  const role = pattern.role ?? groups?.['role']?.toLowerCase();
  const epoch = Number.parseInt(groups?.['epoch'] ?? '', 10);
  if (role !== undefined) reporter.becomes(role, Number.isSafeInteger(epoch) ? epoch : undefined);
}

function reportObservation(
  pattern: LogPattern,
  found: RegExpExecArray,
  reporter: ObservationReporter,
  node: string,
): void {
  const captured = Object.entries(found.groups ?? {}).filter(([, text]) => text !== undefined);
  const isCutOff = found.index + found[0].length === LONGEST_LINE;
  const problem = isCutOff
    ? `the line is longer than ${LONGEST_LINE} characters; log a hash instead of the value`
    : reporter.report({ ...pattern.with, ...Object.fromEntries(captured), observe: pattern.observe! });
  if (problem === null) return;
  throw new ProgramError(
    `Cannot read a log line of ${node} with the pattern '${pattern.match}': ${problem}.\n  ${excerptOf(found.input)}`,
    'a malformed observation in the log',
  );
}
