import { instant } from '../../core/base/text/quantities.ts';
import { changeOf } from '../counterexample/disk-changes.ts';
import { epochInWords, fateOf, timerInWords, type Words } from '../counterexample/narrate.ts';
import { valueInWords } from '../counterexample/states.ts';
import type { TimelineRow, Tone } from '../counterexample/timeline.ts';
import { endingOf } from '../faults-in-words.ts';
import { FileCopies, type FileEvent } from '../processes/file-copies.ts';
import { lossesIn } from '../processes/file-records.ts';
import { isTransport, summaryOf } from '../processes/segments.ts';
import type { Glyph } from '../symbols.ts';
import { cutAtWord, printable } from '../terminal/text.ts';
import { Copies } from './copies.ts';
import type { FaultyValue } from './faulty-value.ts';
import { holdsInMessage } from './holds.ts';
import type { Encodings } from './related/encodings.ts';
import type { Senders } from './senders.ts';
import { LATE_US } from './space-time.ts';
import { messageTypeOf, type Step, triggerOf } from './step.ts';

/** The number of rows to show from each end of a server's history if it stored and removed the value many times. */
const ROWS_AT_EACH_END = 3;
/** The maximum width of a stored value or of a message's fields. */
const CONTENT = 160;
export const STORED = '+';

/** Something that a server did with the value. */
export interface ValueEvent extends TimelineRow {
  readonly step: Step;
  /** The text without the contents of a message or write. */
  readonly brief: string;
}

/** A server's state after one of its steps: its role, and whether it has stored the value or only received it. */
export interface Standing {
  readonly role: string | null;
  readonly copy: 'stored' | 'received' | null;
  /** The steps in which the server has stored the value since it last had no copy. */
  readonly storedIn: readonly Step[];
  /** Whether the server may have a copy that is not visible in its messages and writes. */
  readonly isUncertain: boolean;
}

/** Collects the steps in which one server received, stored or lost the value. */
export class ServerHistory {
  readonly name: string;
  isAware = false;
  readonly standings = new Map<Step, Standing>();
  private readonly value: FaultyValue;
  private readonly senders: Senders;
  private readonly words: Words;
  private readonly encodings: Encodings;
  private copies: Copies;
  private files: FileCopies;
  private readonly rows: ValueEvent[] = [];
  private role: string | null = null;
  /** The row in which the server received the value. It is kept until the server stores the value. */
  private receipt: ValueEvent | null = null;
  /** The node that sent the value. `earlyResponse` is the first message to that node before the value was durable. */
  private source: unknown = null;
  private earlyResponse: ValueEvent | null = null;
  private hasDrop = false;
  private storedIn: readonly Step[] = [];
  /** The number of writes to files before the server received the value. */
  private earlierWrites = 0;
  /** Whether the server may have a copy in its memory or on its disk that is not visible. */
  private hidden = { inMemory: false, onDisk: false };

  constructor(name: string, value: FaultyValue, senders: Senders, words: Words, encodings: Encodings) {
    this.encodings = encodings;
    this.name = name;
    this.value = value;
    this.senders = senders;
    this.words = words;
    this.copies = new Copies(value);
    this.files = new FileCopies(value);
  }

  get wasUncertain(): boolean {
    return this.standings.values().some(({ isUncertain }) => isUncertain);
  }

  shown(): readonly ValueEvent[] {
    const rows = this.rows.toSorted((a, b) => a.timeUs - b.timeUs);
    return rows.toSpliced(ROWS_AT_EACH_END, Math.max(0, rows.length - 2 * ROWS_AT_EACH_END));
  }

  follow(step: Step): void {
    const { copies } = this;
    const before = copies.holders;
    const isWritten = step.timeUs >= this.value.sinceUs;
    if (!this.isAware) this.earlierWrites = this.files.writes;
    const events: (FileEvent & { readonly brief?: string })[] = [];
    const removed = new Set<string>();
    for (const { row } of step.rows) {
      copies.follow(row, isWritten);
      for (const variable of before.keys()) if (!copies.holders.has(variable)) removed.add(variable);
      events.push(...this.files.follow(row, isWritten));
      if (row.kind === 'role')
        this.role = `${row.role}${Number(row.epoch) > 0 ? ` in ${epochInWords(row.epoch, this.words)}` : ''}`;
    }
    if (isWritten && !this.isAware) this.followMessage(step);
    for (const [variable, row] of copies.holders) {
      if (before.has(variable) || triggerOf(step).kind === 'crash') continue;
      const { value } = changeOf(row)!;
      events.push({
        effect: 'stores',
        brief: `stores ${variable}`,
        text: `stores ${variable} = ${valueInWords(this.words.notation?.value(value) ?? value)}`,
      });
    }
    for (const variable of removed) {
      // A deletion counts as a loss even if the same step writes the value again, because a crash between the two
      // writes would lose a value that was already durable.
      const text = copies.holders.has(variable)
        ? `deletes ${variable} and writes it again`
        : copies.removals.get(variable)!;
      const isReplaced = step.rows.some(
        ({ row }) => changeOf(row)?.variable === variable && changeOf(row)?.value !== undefined,
      );
      events.push({
        effect: 'loses',
        text,
        brief: isReplaced && !copies.holders.has(variable) ? `overwrites ${variable}` : text,
      });
    }
    for (const { effect, text, brief } of events) {
      if (effect === 'stores') this.stores(step, text, brief);
      else this.rows.push(this.rowOf(step, '✖', 'bad', text, brief));
    }
    if (isWritten) this.followHiddenCopies(step, before.size > 0);
    if (triggerOf(step).kind === 'crash') this.crashes(step, events.length > 0);
    this.followEarlyResponse(step);
    const copy = copies.holders.size > 0 || this.files.hasCopy ? 'stored' : this.receipt && 'received';
    const isUncertain = this.hidden.inMemory || this.hidden.onDisk;
    const isRewritten = !removed.isDisjointFrom(copies.holders);
    if (copy !== 'stored') this.storedIn = [];
    else if (isRewritten || events.some(({ effect }) => effect === 'stores')) this.storedIn = [...this.storedIn, step];
    this.standings.set(step, { role: this.role, copy, storedIn: this.storedIn, isUncertain });
  }

  /** @param backupUs the time of the backup that replaces the disk, if there is one */
  loseDisk(step: Step, backupUs = Number.NEGATIVE_INFINITY): void {
    const stored = this.rows.find(({ glyph }) => glyph === STORED);
    const hasCopy = this.copies.holders.size > 0 || this.files.hasCopy;
    if (stored === undefined || !hasCopy || stored.timeUs < backupUs) return;
    this.rows.push(this.rowOf(step, '✖', 'bad', 'loses it with its disk'));
    this.hidden.onDisk = false;
    this.copies = new Copies(this.value);
    this.files = new FileCopies(this.value);
  }

  /** @param wasStored whether the server had a visible copy before the step */
  private followHiddenCopies(step: Step, wasStored: boolean): void {
    const { encodings, hidden } = this;
    const trigger = triggerOf(step);
    const isStored = this.copies.holders.size > 0 || this.files.hasCopy;
    if (isStored) hidden.inMemory = false;
    else if (encodings.mayHideInMessage(trigger)) hidden.inMemory = true;
    const mayKnow = wasStored || isStored || hidden.inMemory || this.receipt !== null;
    if (mayKnow && step.rows.some(({ row }) => encodings.mayHideInWrite(row))) hidden.onDisk = true;
  }

  private followMessage(step: Step): void {
    const trigger = triggerOf(step);
    if (!['deliver', 'drop'].includes(trigger.kind) || !holdsInMessage(trigger.message, this.value)) return;
    if (trigger.kind === 'deliver') {
      this.isAware = true;
      this.source = trigger.from;
      this.receipt = this.rowOf(step, '←', 'plain', 'receives it');
      this.rows.push(this.receipt);
    } else if (!this.hasDrop) {
      this.hasDrop = true;
      const text = `misses it: ${messageTypeOf(trigger)} from ${trigger.from} ${fateOf(trigger)}`;
      this.rows.push(this.rowOf(step, '↛', 'warn', text));
    }
  }

  private stores(step: Step, text: string, brief?: string): void {
    if (this.receipt !== null) this.rows.splice(this.rows.indexOf(this.receipt), 1);
    this.receipt = null;
    this.isAware = true;
    this.source = triggerOf(step).from ?? this.source;
    this.earlyResponse = null;
    this.rows.push(this.rowOf(step, STORED, 'plain', text, brief));
  }

  /** A response that precedes the sync matters only if the write is then lost. */
  private crashes(step: Step, losesCopy: boolean): void {
    if (losesCopy && this.earlyResponse !== null) this.rows.push(this.earlyResponse);
    if (this.receipt !== null) this.rows.push(this.rowOf(step, '✖', 'bad', this.endingWithoutCopy(step)));
    this.earlyResponse = null;
    this.receipt = null;
    this.hidden.inMemory = false;
    this.role = null;
  }

  /** A server that has written to a file may have stored the value in an encoding that splitbrain cannot read. */
  private endingWithoutCopy(step: Step): string {
    const crash = triggerOf(step);
    if (this.files.writes === this.earlierWrites && !this.hidden.onDisk)
      return `${endingOf(crash)} without having stored it`;
    const lost = lossesIn(crash);
    return lost.length === 0 ? endingOf(crash) : `${endingOf(crash)} and loses ${lost.join(', ')}`;
  }

  private followEarlyResponse(step: Step): void {
    if (!(this.copies.isAtRisk || this.files.isAtRisk) || this.earlyResponse !== null) return;
    const sent = step.rows.find(({ row }) => row.kind === 'send' && row.to === this.source && !isTransport(row));
    if (sent === undefined) return;
    const text = `sends ${messageTypeOf(sent.row)} to ${this.source} before it is durable`;
    this.earlyResponse = { ...this.rowOf(step, '→', 'warn', text), note: sent.note };
  }

  rowOf(step: Step, glyph: Glyph, tone: Tone, text: string, brief = text): ValueEvent {
    const { role } = this.standings.get(step) ?? { role: this.role };
    const context = [role === null ? null : `as ${role}`, this.causeOf(step)].filter((part) => part !== null);
    const note = context.length === 0 || triggerOf(step).kind === 'crash' ? null : printable(context.join(', '));
    const texts = { text: cutAtWord(printable(text), CONTENT), brief: printable(brief), note };
    return { step, timeUs: step.timeUs, node: this.name, glyph, tone, ...texts };
  }

  private causeOf(step: Step): string | null {
    const trigger = triggerOf(step);
    if (trigger.kind === 'timeout' && !this.words.notation?.hasPluginTimers)
      return `on its ${timerInWords(String(trigger.timer))}`;
    if (trigger.kind === 'durable') return 'when a disk sync ends';
    if (trigger.kind !== 'deliver') return null;
    const sentUs = this.senders.sendOf(trigger)?.timeUs ?? step.timeUs;
    const late = step.timeUs - sentUs >= LATE_US ? `, sent at ${instant(sentUs)}` : '';
    const fields = summaryOf(trigger) ?? step.rows[0]!.note;
    return `on ${messageTypeOf(trigger)} from ${trigger.from}${late}${fields === null ? '' : `: ${cutAtWord(fields, CONTENT)}`}`;
  }
}
