import { ROLLBACK_ON_CLOSE } from '../../core/base/text/log-lines.ts';
import { span } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { Exchanges, errorsFirst, summaryOf } from '../processes/segments.ts';
import { refusalVerbs } from './aborts.ts';
import { DiskWatch } from './disk-watch.ts';
import { gistOf } from './gist.ts';
import { LazyDetail } from './lazy-detail.ts';
import { hasField, typeOf } from './message-fields.ts';
import { narrate, operationInWords, type Sentence, timerInWords, type Words } from './narrate.ts';
import type { Notation } from './notation.ts';
import { isShownByNodes, replacesDisks } from './replaced-disks.ts';
import { valueInWords } from './states.ts';
import type { TimelineRow } from './timeline.ts';
import { TraceContext } from './trace-context.ts';

/**
 * The importance of a row. An `event` changes the course of the run, `routine` is normal work (commits, completed
 * operations), and `detail` is the underlying mechanics (messages, writes, timers).
 */
export type Weight = 'event' | 'routine' | 'detail';

/** A trace row with a description that takes earlier rows into account. */
export interface DescribedRow extends TimelineRow {
  readonly row: TraceRow;
  readonly weight: Weight;
  /** If a segment carries several messages, one description for each of them. */
  readonly parts?: readonly Sentence[];
  /** The note of a crash or restart, without nested values. */
  readonly briefNote?: string | undefined;
  /** Set if the line gives only the reason for a decision. */
  readonly isReason?: true;
  readonly isAbort?: Sentence['isAbort'];
  /** Set if a routine line is one of the protocol's own steps. */
  readonly isStep?: true;
  /** Set if the note lists the nodes that elected a leader. */
  readonly listsVoters?: true;
  /** Set if a leader takes another role. */
  readonly stepsDown?: true;
  /** Set if a leader enters a new epoch without an election, as a primary does when its backups change. */
  readonly remains?: true;
}

const details: ReadonlySet<string> = new Set([
  ...['send', 'deliver', 'drop', 'timeout', 'cell', 'map', 'append', 'compact', 'durable', 'invoke'],
]);

/** The common kinds of rows whose words do not depend on earlier rows. */
const describedAlone: ReadonlySet<string> = new Set([...details, 'apply', 'commit']);

/**
 * Describes each row of a trace up to `untilUs`. Later rows are skipped, because a bug that floods the network can
 * produce millions of them.
 */
export function describeTrace(
  rows: readonly TraceRow[],
  leaderRole: string | null,
  untilUs = Number.POSITIVE_INFINITY,
  notation?: Notation,
): readonly DescribedRow[] {
  const describer = new TraceDescriber(rows, wordsOf(rows, leaderRole, notation));
  return rows.filter(({ timeUs }) => timeUs <= untilUs).map((row) => describer.describe(row));
}

/** Like `describeTrace`, but formats a common row only if its words are read. Such a row cannot be spread. */
export function describeOnDemand(
  rows: readonly TraceRow[],
  leaderRole: string | null,
  untilUs: number,
  notation?: Notation,
): readonly DescribedRow[] {
  const words = wordsOf(rows, leaderRole, notation);
  const describer = new TraceDescriber(rows, words);
  return rows
    .filter(({ timeUs }) => timeUs <= untilUs)
    .map((row) => {
      if (!describedAlone.has(row.kind) || summaryOf(row) !== null) return describer.describe(row);
      describer.skip(row);
      return new LazyDetail(row, describer.weigh(row), words);
    });
}

/**
 * Like `describeTrace`, but omits the low-level details, which are most of the rows and most of the cost,
 * and the rows before `fromUs`.
 */
export function describeEvents(
  rows: readonly TraceRow[],
  leaderRole: string | null,
  untilUs = Number.POSITIVE_INFINITY,
  notation?: Notation,
  fromUs = 0,
): readonly DescribedRow[] {
  const describer = new TraceDescriber(rows, wordsOf(rows, leaderRole, notation));
  const described: DescribedRow[] = [];
  for (const row of rows) {
    if (row.timeUs > untilUs) break;
    // A segment of a connection is described in any case, because the next one may complete its message.
    const isLeftOut = row.timeUs < fromUs || describer.weigh(row) === 'detail';
    if (isLeftOut && summaryOf(row) === null) describer.skip(row);
    else described.push(describer.describe(row));
  }
  return described.filter(({ weight }) => weight !== 'detail');
}

/**
 * Describes trace rows in order, and tracks the context needed to describe later rows: roles, votes, timers, pending
 * operations and disk state.
 */
class TraceDescriber {
  private readonly words: Words;
  private readonly disks: DiskWatch;
  private readonly work: 'commit' | 'apply';
  private readonly startedUs = new Map<string | null, number>();
  private readonly context = new TraceContext();
  private readonly exchanges = new Exchanges();
  /** The nodes that run the built-in PostgreSQL, which also logs each statement in full. */
  private readonly databases: ReadonlySet<string | null>;
  private readonly open = new Map<unknown, TraceRow>();

  constructor(rows: readonly TraceRow[], words: Words) {
    this.words = words;
    const results = rows.filter((row) => row.kind === 'send' && row.decoded && typeOf(row.message) === 'SqlResult');
    this.databases = new Set(results.map(({ node }) => node));
    this.disks = new DiskWatch(rows, words.notation);
    this.work = rows.some(({ kind }) => kind === 'commit') ? 'commit' : 'apply';
  }

  describe(row: TraceRow): DescribedRow {
    const disk = this.disks.follow(row);
    const sentence = narrate(row, this.words);
    const own = disk === null ? {} : { note: disk(this.disks.format), briefNote: disk((value) => this.inBrief(value)) };
    const described = { ...sentence, ...own, ...this.inContext(row, sentence) };
    this.follow(row);
    return { timeUs: row.timeUs, node: row.node, weight: this.weigh(row), row, ...described };
  }

  private inBrief(value: unknown): string {
    const shown = this.words.notation?.value(value) ?? value;
    const gist = gistOf(shown) ?? '…';
    if (typeof shown !== 'object' || shown === null || Array.isArray(shown)) return gist;
    // Two values with the same gist may differ in what it leaves out.
    const isNested = Object.values(shown).some((field) => typeof field === 'object' && field !== null);
    return isNested && gist !== '…' ? `{${gist}, …}` : `{${gist}}`;
  }

  skip(row: TraceRow): void {
    this.disks.follow(row);
    this.follow(row);
  }

  private follow(row: TraceRow): void {
    this.context.follow(row);
    if (row.kind === 'restart') this.startedUs.set(row.node, row.timeUs);
    if (row.kind === 'invoke') this.open.set(row.process, row);
  }

  private inContext(row: TraceRow, sentence: Sentence): Partial<DescribedRow> {
    switch (row.kind) {
      case 'role':
        return this.enterRole(row, sentence);
      case 'vote':
        return row.node === null ? {} : { note: this.disks.doomed(row.node, row.timeUs) };
      case 'fault': {
        if (!replacesDisks(row)) return {};
        const { text, note } = this.context.disks.describe(row);
        return { text, tone: 'bad', note: `${row.entry}: ${note}` };
      }
      case 'restart': {
        const disk = this.context.disks.atRestart(row.node);
        return disk === undefined ? {} : { note: `with ${disk}`, briefNote: undefined };
      }
      case 'send':
      case 'deliver':
        return this.exchange(row);
      case 'console:output':
        return this.databases.has(row.node) && row.text !== ROLLBACK_ON_CLOSE ? { weight: 'detail' } : {};
      case 'ok':
      case 'fail':
      case 'info':
      case 'late':
        return this.complete(row, sentence);
      default:
        return {};
    }
  }

  private exchange(row: TraceRow): Partial<DescribedRow> {
    const parts = this.exchanges.in(row);
    if (parts.length === 0) return {};
    const { glyph, tone, text, note } = errorsFirst(parts)[0]!;
    const described = { glyph, tone, text, note, weight: 'event' } as const;
    return parts.length === 1 ? described : { ...described, text: `${text}, and ${parts.length - 1} more`, parts };
  }

  weigh(row: TraceRow): Weight {
    const { kind, phase, intercepted, duplicate, refused } = row;
    // A test's request to start or end a fault is a detail, because the fault has its own rows later in the trace.
    if (kind === 'test:fault' || kind === 'test:recovery') return 'detail';
    if (kind === 'fault' && intercepted !== undefined && phase === 'end') return 'detail';
    // A node that is stopped has a row of its own.
    if (kind === 'fault') return isShownByNodes(row) ? 'detail' : 'event';
    if (kind === this.work || kind === 'ok' || (kind === 'fail' && refused === true)) return 'routine';
    if (kind === 'apply' || kind === 'commit') return duplicate === true ? 'event' : 'detail';
    return details.has(kind) ? 'detail' : 'event';
  }

  /**
   * Describes a role change. Entering the initial role or re-entering the current role is classified as a low-level
   * detail.
   */
  private enterRole(row: TraceRow, { text, tone }: Sentence): Partial<DescribedRow> {
    const role = String(row.role);
    const before = this.context.roleOf(row.node);
    if (role === this.words.leaderRole) {
      const voters = this.context.votersFor(row.node, row.epoch);
      if (voters.length > 0) return { note: `votes ${voters.join(' ')}`, listsVoters: true };
      return before === role ? { remains: true } : {};
    }
    const starts = before === undefined && row.timeUs === (this.startedUs.get(row.node) ?? 0);
    if (before === role || starts) return { weight: 'detail' };
    const trigger = this.context.triggerOf(row);
    const isOwnTimer = trigger?.kind === 'timeout' && !this.words.notation?.hasPluginTimers;
    const why = isOwnTimer ? `${timerInWords(valueInWords(trigger.timer))} expired` : null;
    if (before === this.words.leaderRole)
      return { text: `steps down: ${text}`, tone: 'warn', note: why, stepsDown: true };
    return { tone, note: why };
  }

  private complete(row: TraceRow, { text, note }: Sentence): Partial<DescribedRow> {
    const asked = this.open.get(row.process);
    // A late response may still follow.
    if (row.kind !== 'info') this.open.delete(row.process);
    if (asked === undefined) return {};
    const operation = operationInWords(asked);
    const after = `${row.kind === 'late' ? 'late response, ' : ''}after ${span(row.timeUs - asked.timeUs)}`;
    if (row.kind === 'ok' || row.outcome === 'ok')
      return { text: asked.value == null ? `${operation} ${text}` : `${operation} succeeds`, note: after };
    if (row.kind === 'info' && row.rejected !== true)
      return { text: `gives up on ${operation}`, note: `${after}; ${note}` };
    return { text: `${operation} ${text}`, note: after };
  }
}

export function wordsOf(rows: readonly TraceRow[], leaderRole: string | null | undefined, notation?: Notation): Words {
  const epoch = notation?.epochName ?? epochWord(rows);
  return { leaderRole: leaderRole ?? null, epoch, notation, refusal: refusalVerbs(rows) };
}

const epochWords: readonly string[] = ['term', 'ballot', 'view', 'epoch'];

/** Infers the protocol's name for an epoch from the fields of its messages. */
function epochWord(rows: readonly TraceRow[]): string {
  const sends = rows.filter(({ kind }) => kind === 'send' || kind === 'deliver');
  const used = (name: string) => sends.some(({ message }) => hasField(message, name));
  return epochWords.find(used) ?? 'epoch';
}
