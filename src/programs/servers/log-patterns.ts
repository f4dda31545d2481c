import type { Fields } from '../../core/histories/fields.ts';
import { parseExact, stringifyExact } from '../../core/models/exact-json.ts';
import type { Host } from '../../core/sim/node.ts';
import { ProgramError } from '../shared/errors.ts';
import type { Kind } from '../shared/observations/kinds.ts';
import type { ObservationReporter } from '../shared/observations/reporter.ts';
import { excerptOf } from './events/events-file.ts';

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

// biome-ignore lint/suspicious/noControlCharactersInRegex: a colour code begins with the escape character.
const COLOUR_CODE = /\x1b\[[\d;]*m/g;
/** The decoder puts this in place of any byte that is not UTF-8, so different values may look equal. */
const REPLACEMENT_CHARACTER = '\uFFFD';
/** A group such as `\S+` may also capture the punctuation that follows a number. */
const EPOCH = /^\s*\d+\W*$/;

type LoggingHost = Pick<Host, 'mark' | 'id' | 'nodeName' | 'warn'>;

/** Turns the log of one process into observations. */
export class LogReader {
  private readonly patterns: readonly (LogPattern & { readonly expression: RegExp })[];
  private readonly host: LoggingHost;
  private readonly reporter: ObservationReporter;
  private readonly decoder = new TextDecoder();
  private text = '';

  constructor(patterns: readonly LogPattern[], host: LoggingHost, reporter: ObservationReporter) {
    // Without the flag `s`, a value that `.*` captures would end at a carriage return.
    this.patterns = patterns.map((each) => ({ ...each, expression: new RegExp(each.match, each.observe ? 's' : '') }));
    this.host = host;
    this.reporter = reporter;
  }

  add(bytes: Uint8Array): void {
    if (this.patterns.length > 0) this.text += this.decoder.decode(bytes, { stream: true });
  }

  /** Accepts a last line that has no line break. */
  onExit(): void {
    if (this.text !== '' && !this.text.endsWith('\n')) this.text += '\n';
  }

  /** Matches each new, complete log line against the patterns, and reports the resulting observations. */
  report(): void {
    if (this.text === '') return;
    const lines = this.text.split(/\r?\n/).map((line) => line.slice(0, LONGEST_LINE));
    this.text = lines.pop()!;
    for (const line of lines) this.read(line);
  }

  describeUnreadLine(): string | null {
    const { text, patterns } = this;
    if (text === '' || !patterns.some(({ observe, expression }) => observe && expression.test(text))) return null;
    return `the last log line of ${this.node} was not read, because it has no newline. End each line with a newline, and flush it.\n  ${excerptOf(text)}`;
  }

  private get node(): string {
    return this.host.nodeName!(this.host.id);
  }

  private read(line: string): void {
    const visible = line.replace(COLOUR_CODE, '').replaceAll('\u00A0', ' ').trimEnd();
    for (const pattern of this.patterns) {
      const found = pattern.expression.exec(line);
      if (found !== null) this.reportMatch(pattern, found);
      else if (visible !== line && pattern.expression.test(visible))
        this.warn(
          pattern,
          'misses a line because of its colour codes or invisible spaces. Match them, or do not log them',
        );
    }
  }

  private reportMatch(pattern: LogPattern, found: RegExpExecArray): void {
    if (pattern.mark !== undefined) this.host.mark(pattern.mark);
    if (pattern.observe === undefined) this.reportRole(pattern, found);
    else this.reportObservation(pattern, found);
  }

  private reportRole(pattern: LogPattern, { groups }: RegExpExecArray): void {
    const role = pattern.role ?? groups?.['role']?.toLowerCase();
    if (role === undefined) return;
    if (pattern.role === undefined) this.reporter.checkSpelling(role);
    const digits = groups?.['epoch'] ?? '';
    if (digits !== '' && !EPOCH.test(digits))
      this.warn(pattern, "captures an 'epoch' that is not a decimal number, so election-safety is unreliable");
    const epoch = Number.parseInt(digits, 10);
    this.reporter.becomes(role, Number.isSafeInteger(epoch) ? epoch : undefined);
  }

  private reportObservation(pattern: LogPattern, found: RegExpExecArray): void {
    const captured = Object.entries(found.groups ?? {}).filter(([, text]) => text !== undefined);
    const record = { ...pattern.with, ...Object.fromEntries(captured), observe: pattern.observe! };
    const problem = whyInexact(found) ?? this.reporter.report(record);
    if (problem === null) return;
    throw new ProgramError(
      `Cannot read a log line of ${this.node} with the pattern '${pattern.match}': ${problem}.\n  ${excerptOf(found.input)}`,
      'a malformed observation in the log',
    );
  }

  private warn({ match }: LogPattern, problem: string): void {
    this.host.warn?.(`the log pattern '${match}' ${problem}`);
  }
}

/** Returns why the captured text may differ from what the program wrote, or null. */
function whyInexact(found: RegExpExecArray): string | null {
  if (found.index + found[0].length === LONGEST_LINE)
    return `the line is longer than ${LONGEST_LINE} characters; log a hash instead of the value`;
  const isBinary = Object.values(found.groups ?? {}).some((text) => text?.includes(REPLACEMENT_CHARACTER));
  return isBinary ? 'a field is not UTF-8; log binary data as hex or Base64' : null;
}
