import { plural } from '../../core/base/text/quantities.ts';
import type { Intercepted, TraceRow } from '../../core/runner/scenario-result.ts';
import { endingOf, hitInWords, interceptedInWords } from '../faults-in-words.ts';
import { fileRecordInWords, isUnreached, pathInWords } from '../processes/file-records.ts';
import { reportedStepInWords } from '../processes/reported-steps.ts';
import type { Glyph } from '../symbols.ts';
import { printable } from '../terminal/text.ts';
import { ABORTS, IS_REFUSED } from './aborts.ts';
import { keyChangeOf } from './disk-changes.ts';
import { alterationOf, contentOf, typeOf } from './message-fields.ts';
import type { Notation } from './notation.ts';
import { fieldsInWords, valueInWords } from './states.ts';
import type { Tone } from './timeline.ts';

/** A protocol's terms for common concepts. */
export interface Words {
  /** The name for an epoch: `term`, `ballot`, `view` or `epoch`. */
  readonly epoch: string;
  /** The leader role, or null if there is none. */
  readonly leaderRole: string | null;
  readonly notation?: Notation | undefined;
  /** @internal The verb for a negative response. */
  readonly refusal?: (response: TraceRow) => string;
}

/** Formats an epoch with its name, such as `term 3` or `ballot (3, n2)`. */
export function epochInWords(epoch: unknown, words: Words): string {
  return `${words.epoch} ${valueInWords(words.notation?.epoch(Number(epoch)) ?? epoch)}`;
}

/** The description of one trace row. */
export interface Sentence {
  readonly glyph: string;
  readonly tone: Tone;
  readonly text: string;
  readonly note: string | null;
  /** True if the sentence reports that a client's transaction has aborted. */
  readonly isAbort?: boolean;
}

type Narrator = (row: TraceRow, words: Words) => Sentence;

/**
 * Describes one trace row as a sentence without a subject, because the node name is shown in a separate column. The
 * description uses only the row's own fields. `describeTrace` adds the context from earlier rows.
 */
export function narrate(row: TraceRow, words: Words): Sentence {
  const { notation } = words;
  const own = row.kind.includes(':') ? (notation?.observation?.(row) ?? reportedStepInWords(row)) : undefined;
  if (own !== undefined) return say('•', 'plain', printable(own));
  // Only objects and transactions can have a notation of their own.
  const hasObjects = Object.values(row).some((value) => typeof value === 'object' && value !== null);
  const fields =
    (hasObjects || 'transaction' in row) &&
    notation &&
    Object.entries(row).map(([name, value]) => [name, notation.value(value)]);
  const sentence = (narrators[row.kind] ?? custom)(fields ? Object.fromEntries(fields) : row, words);
  if (row.group === undefined || narrators[row.kind] === undefined) return sentence;
  return { ...sentence, text: `${sentence.text} in group ${word(row.group)}` };
}

const reasons: Readonly<Record<string, string>> = {
  loss: 'is lost in transit',
  corrupt: 'arrives corrupted and is dropped',
  blocked: 'is blocked',
  fault: 'is dropped by a message fault',
  down: 'is dropped because the receiver is down',
  'connection-lost': 'is lost with its connection',
};

/** Describes why the message of a `drop` row was not delivered, as in `is blocked`. */
export function fateOf({ reason }: TraceRow): string {
  return reasons[String(reason)] ?? `is dropped (${word(reason)})`;
}

/** Names a timer, as in `Election timer`. A program's own timers are all named `Timer`, and are shown as `timer`. */
export function timerInWords(name: string): string {
  return `${name.replace(/[-_ ]?timer$/i, '')} timer`.trim();
}

const narrators: Readonly<Record<string, Narrator>> = {
  send: (row) =>
    row.original === undefined
      ? say('→', 'dim', `sends ${messageInWords(row)} to ${word(row.to)}`, contentOf(row))
      : say('→', 'warn', `sends altered ${messageInWords(row)} to ${word(row.to)}`, alterationOf(row)),
  deliver: (row) => say('←', 'dim', `receives ${messageInWords(row)} from ${word(row.from)}`, contentOf(row)),
  drop: (row) => {
    return say('↛', 'warn', `${messageInWords(row)} from ${word(row.from)} to ${word(row.to)} ${fateOf(row)}`);
  },
  timeout: (row, { notation }) => {
    const isScheduling = notation?.hasPluginTimers && (row.timer === 'Wake' || row.timer === 'Resume');
    return say('◷', 'dim', isScheduling ? 'continues to run' : `${timerInWords(word(row.timer))} expires`);
  },
  cell: (row) => say('·', 'dim', `writes ${word(row.name)} = ${word(row.value)}`),
  map: (row) => {
    const name = `${word(row.name)}[${word(row.key)}]`;
    return say('·', 'dim', row.value === undefined ? `deletes ${name}` : `writes ${name} = ${word(row.value)}`);
  },
  append: (row) => {
    const { variable, value } = keyChangeOf(row) ?? {};
    if (variable !== undefined)
      return say(
        '·',
        'dim',
        value === undefined ? `deletes ${word(variable)}` : `sets ${word(variable)} = ${word(value)}`,
      );
    const fileChange = fileRecordInWords(row.name, row.entry);
    if (fileChange !== null && isUnreached(row))
      return say('·', 'dim', `is stopped before it ${printable(fileChange)}`);
    if (fileChange !== null) return say('+', 'dim', printable(fileChange));
    const members = membersOf(row.entry);
    const change = members === null ? '' : `, which changes the members to ${members.map(word).join(' ')}`;
    return say('+', 'dim', `appends ${word(row.name)} entry ${word(row.index)}${change}`, word(row.entry));
  },
  truncate: (row) => {
    const length = Number(row.length);
    return say(
      '✂',
      'warn',
      length === 0 ? `empties ${word(row.name)}` : `truncates ${word(row.name)} to entry ${length}`,
    );
  },
  compact: (row) => say('·', 'dim', `drops ${word(row.name)} entries before ${word(row.firstKept)}`),
  durable: (row) => {
    const writes = Number(row.writes);
    return say('▪', 'dim', `${plural(writes, 'write is', 'writes are')} durable`);
  },
  role: (row, words) => {
    const role = word(row.role);
    const isLeader = role === words.leaderRole;
    const epoch = Number(row.epoch) > 0 ? ` ${isLeader ? 'of' : 'in'} ${epochInWords(row.epoch, words)}` : '';
    return say(isLeader ? '★' : '○', isLeader ? 'good' : 'plain', role + epoch);
  },
  'group:role': (row, words) => narrators.role!(row, words),
  suspect: (row) => say('?', 'warn', `suspects ${word(row.suspect)}`),
  // A program also reports trust in a peer that it has never suspected.
  trust: (row) => say('!', 'plain', `trusts ${word(row.trusted)}${row.isReported === true ? '' : ' again'}`),
  vote: (row, words) => {
    const candidate = row.candidate === row.node ? 'itself' : word(row.candidate);
    return say('✓', 'plain', `votes for ${candidate} in ${epochInWords(row.epoch, words)}`);
  },
  commit: (row) => say('■', 'plain', `commits up to ${word(row.index)}`),
  apply: (row) => {
    if (row.command !== undefined) return say('□', 'dim', `applies ${word(row.index)}`, word(row.command));
    const command =
      Number(row.session) < 0 ? 'internal entry' : `session ${word(row.session)}, number ${word(row.sequence)}`;
    return say(
      '□',
      'dim',
      `applies ${word(row.index)}`,
      row.duplicate === true ? `${command}: duplicate, no effect` : command,
    );
  },
  configuration: (row) =>
    say(
      '■',
      'plain',
      `adopts configuration ${word(row.members)}${row.learners ? ` with learners ${word(row.learners)}` : ''}`,
      `from entry ${word(row.index)}`,
    ),
  restore: (row) => say('▣', 'plain', `installs a snapshot up to ${word(row.index)}`),
  invoke: (row) => say('»', 'dim', `invokes ${operationInWords(row)}`),
  // Print a null result as `null`, to match the checkers' messages and history files.
  ok: (row) => say('«', 'dim', `returns ${row.value === null ? 'null' : word(row.value)}`),
  fail: (row, { refusal }) => {
    if (row.refused !== true) return say('«', 'warn', 'fails', 'no effect');
    const verb = refusal?.(row) ?? IS_REFUSED;
    return { ...say('«', 'dim', verb, 'no effect'), isAbort: verb === ABORTS };
  },
  info: (row) =>
    row.rejected === true
      ? say('«', 'warn', 'is rejected', 'no effect')
      : say('?', 'warn', 'gives up', 'outcome unknown'),
  late: (row, { refusal }) => {
    const text = row.outcome === 'ok' ? `returns ${word(row.value ?? 'null')}` : (refusal?.(row) ?? IS_REFUSED);
    return say('«', 'warn', text, 'late response');
  },
  mark: (row) => say('◆', 'accent', `reaches ${word(row.name)}`),
  measure: (row) => say('≈', 'dim', `measures ${word(row.name)} ${word(row.value)}`),
  'program:assertion': (row) =>
    row.holds === true
      ? say('◆', 'dim', `asserts '${printable(String(row.name))}'`)
      : say('◆', 'bad', `violates '${printable(String(row.name))}'`),
  'console:output': (row) => say('›', 'plain', printable(String(row.text))),
  crash: (row) => {
    if (row.exited === true) return say('■', 'plain', 'exits');
    const lost = Number(row.lostWrites ?? 0);
    return say('✖', 'bad', endingOf(row), lost > 0 ? `${plural(lost, 'unsynced write')} lost` : null);
  },
  corruption: ({ file, index, truncated }) => {
    if (!String(file).startsWith('/'))
      return say(
        '✖',
        'bad',
        `finds that ${word(file)} is corrupted`,
        index === null ? null : `at index ${word(index)}`,
      );
    const path = printable(pathInWords(String(file)));
    if (truncated === true) return say('✖', 'bad', `loses the end of ${path}`, `from offset ${word(index)}`);
    return say('✖', 'bad', `has a flipped bit in ${path}`, `at offset ${word(index)}`);
  },
  restart: () => say('↻', 'plain', 'restarts'),
  disconnect: (row) => say('↛', 'warn', `learns that its connection to ${word(row.disconnected)} broke`),
  'must-refuse': (row) => {
    const who = listOf(row.members).map(word).join(' ');
    return say('»', 'accent', `is asked to ${word(row.change)} ${who}, and must refuse`);
  },
  pause: () => say('‖', 'warn', 'pauses'),
  resume: () => say('▹', 'plain', 'resumes'),
  fault: (row) => {
    const ends = row.phase === 'end';
    const intercepted = row.intercepted as Intercepted | undefined;
    if (intercepted !== undefined && !ends) {
      const note = [entryOf(row), contentOf(intercepted)].filter((part) => part !== null).join(': ');
      return say('▲', 'accent', interceptedInWords(intercepted), note);
    }
    const hit = hitInWords(word(row.verb), listOf<string>(row.nodes), listOf<readonly string[]>(row.cut));
    const note = [entryOf(row), modifiersOf(row)].filter((part) => part !== null).join(': ');
    return say(ends ? '△' : '▲', 'accent', `${hit}${ends ? ' ends' : ''}`, note || null);
  },
  settle: () => say('═', 'accent', 'settle begins', 'all faults end, except permanent ones'),
};

/** Describes a custom observation, such as `lock:granted`, with its fields. */
function custom(row: TraceRow): Sentence {
  const { timeUs: _time, kind, node: _node, observed, ...fields } = row;
  const content = fieldsInWords({ ...(observed as object | undefined), ...fields });
  return say('•', 'plain', word(kind.replaceAll(':', ' ')), content === '' ? null : content);
}

function say(glyph: Glyph, tone: Tone, text: string, note: string | null = null): Sentence {
  return { glyph, tone, text, note };
}

const word = valueInWords;

/** Returns the member list in a log entry, or null if the entry is not a membership change. */
export function membersOf(entry: unknown): readonly unknown[] | null {
  if (!isRecord(entry)) return null;
  const { members, command } = entry;
  if (Array.isArray(members)) return members;
  return isRecord(command) && Array.isArray(command.members) ? command.members : null;
}

/** Formats an operation, such as `write x = 3`, `cas x [3 4]` or `read x`. */
export function operationInWords({ f, key, value }: { readonly [field: string]: unknown }): string {
  const object = key === undefined || key === '' ? '' : ` ${word(key)}`;
  if (value === null || value === undefined) return `${word(f)}${object}`;
  return `${word(f)}${object}${f === 'write' || f === 'put' ? ' =' : ''} ${word(value)}`;
}

function messageInWords({ message }: TraceRow): string {
  return word(typeOf(message) ?? 'a message');
}

function entryOf({ entry }: TraceRow): string | null {
  return typeof entry === 'string' ? entry : null;
}

/** Says which kind of disk fault a row starts, such as `error EIO` or `stall`. */
export function modifiersOf({ modifiers }: TraceRow): string | null {
  const parts = Object.entries(isRecord(modifiers) ? modifiers : {})
    .filter(([, value]) => value !== false && value != null)
    .map(([name, value]) => (name === 'sync' ? 'slow sync' : typeof value === 'string' ? `${name} ${value}` : name));
  return parts.length === 0 ? null : printable([...new Set(parts)].join(', '));
}

function listOf<Item>(value: unknown): readonly Item[] {
  return Array.isArray(value) ? value : [];
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
