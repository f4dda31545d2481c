// Words one step of a counterexample: with the protocol's reason if it has one, and never with a raw payload.

import { instant } from '../../../core/base/text/quantities.ts';
import { DISK_WRITES } from '../../../core/models/durable-writes.ts';
import type { Reason } from '../../../core/protocol/narration/reasons.ts';
import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { parsed } from '../../diagnosis/faulty-value.ts';
import { frameOf, type SliceRow, sendsInWords } from '../../diagnosis/slice-row.ts';
import { LATE_US } from '../../diagnosis/space-time.ts';
import { electionIn, messageTypeOf, type Step, triggerOf } from '../../diagnosis/step.ts';
import { isUnreached } from '../../processes/file-records.ts';
import { isSegment, isTransport, summaryOf } from '../../processes/segments.ts';
import { cutAtWord, printable } from '../../terminal/text.ts';
import type { DescribedRow } from '../counterexample.ts';
import { gistOf } from '../gist.ts';
import { alterationOf, fieldsOf } from '../message-fields.ts';
import { epochInWords, membersOf, modifiersOf, timerInWords } from '../narrate.ts';
import { inFull, valueInWords } from '../states.ts';
import { answererOf, type Case, type Point } from './case.ts';

const CLAUSES_AT_MOST = 2;
/** `replay` prints the whole line. */
const LONGEST_LOG_LINE = 160;
/** The rows that only record what started a step. */
const TRIGGERS: ReadonlySet<string> = new Set(['deliver', 'timeout', 'durable']);
const STORES: ReadonlySet<string> = new Set(['append', 'cell', 'map']);
/** Every run has many of these, and a change of leader or a reason says more. */
const BACKGROUND: ReadonlySet<string> = new Set(['role', 'suspect', 'trust', 'mark', 'info', 'measure']);

export class Teller {
  private readonly facts: Case;
  private readonly stopsAndStarts: readonly Step[];
  private stepsByMessage: ReadonlyMap<unknown, readonly Step[]> | undefined;

  constructor(facts: Case) {
    this.facts = facts;
    this.stopsAndStarts = facts.steps.filter((step) =>
      ['crash', 'restart', 'pause', 'resume'].includes(triggerOf(step).kind),
    );
  }

  /** Whether the step changes the course of the run, and does not only pass a message on. */
  isDecision({ step, focus }: Point): boolean {
    if (this.isSecondCopy(step) || this.wasDeliveredAgain(step)) return true;
    return step.rows.some(({ row, weight }) => {
      const reason = this.facts.reasons.get(row);
      if (focus.includes(row)) return row.kind !== 'invoke' && !BACKGROUND.has(row.kind);
      if (reason !== undefined) return reason.importance === 'notable' || reason.importance === 'wait';
      return weight === 'event' && !BACKGROUND.has(row.kind);
    });
  }

  /** @param isNamed true for a step that the violation names */
  tell({ step, focus, message, isWhole }: Point, isNamed: boolean): SliceRow {
    const sent = this.facts.senders.sendOf(triggerOf(step));
    const frame = frameOf(step, sent);
    const actions = isWhole ? this.actionsOf(step, focus) : [];
    const shown = actions.length > 0 ? actions : this.shownRows(step, focus, message);
    const isBreach = shown.some(({ row }) => this.facts.reasons.get(row)?.importance === 'breach');
    const turn = isBreach ? undefined : this.facts.value?.turns.find((each) => each.step === step);
    const clauses = turn === undefined ? shown.map((row) => this.clauseOf(row, step)) : [turn.text];
    const circumstances = [this.causeOf(step, shown, sent, isNamed), this.answerOf(step)].filter(
      (part) => part !== null,
    );
    const look = turn ?? lookOf(shown[0]!);
    return {
      ...frame,
      down: this.stoppedBy('crash', step),
      paused: this.stoppedBy('pause', step),
      node: turn?.node ?? frame.node,
      glyph: isBreach ? '✖' : look.glyph,
      tone: isBreach ? 'bad' : look.tone === 'dim' ? 'plain' : look.tone,
      text: [joined([...new Set(clauses)]), ...circumstances].join('; '),
    };
  }

  /** Returns the nodes that are down, or paused, after a step. */
  private stoppedBy(kind: 'crash' | 'pause', { index }: Step): readonly string[] {
    const latest = new Map(this.stopsAndStarts.filter((step) => step.index <= index).map((step) => [step.node!, step]));
    return [...latest].filter(([, step]) => triggerOf(step).kind === kind).map(([node]) => node);
  }

  /** Returns one row for each kind of event, write and message of a step, unless the protocol explains the step. */
  private actionsOf(step: Step, focus: readonly TraceRow[]): readonly DescribedRow[] {
    const { reasons, senders } = this.facts;
    if (step.rows.some(({ row }) => reasons.has(row) || summaryOf(row) !== null)) return [];
    const isEvent = ({ row, weight }: DescribedRow) =>
      weight === 'detail' ? row.kind === 'role' || (row.kind === 'apply' && focus.includes(row)) : row.kind !== 'mark';
    const events = step.rows.filter(isEvent);
    const writes = step.rows.filter(({ row }) => STORES.has(row.kind) && !isUnreached(row));
    const sends = senders.sentBy(step).filter(({ row }) => !isTransport(row) && row.to !== step.node);
    const oneOfEach = (rows: readonly DescribedRow[]) =>
      [...Map.groupBy(rows, ({ row }) => messageTypeOf(row) ?? row.name ?? row.kind).values()]
        .map((alike) => alike.find(({ row }) => focus.includes(row)) ?? alike.at(-1)!)
        .slice(0, CLAUSES_AT_MOST);
    return [...oneOfEach(events), ...oneOfEach(writes), ...oneOfEach(sends)];
  }

  /** Returns the rows of the first group that has any. */
  private shownRows(step: Step, focus: readonly TraceRow[], message?: DescribedRow): readonly DescribedRow[] {
    const reached = step.rows.filter(({ row }) => !isUnreached(row));
    const rows = reached.length > 0 ? reached : step.rows;
    const { reasons, words, topics } = this.facts;
    const isExplained = ({ row }: DescribedRow) => reasons.has(row);
    const importanceOf = ({ row }: DescribedRow) => reasons.get(row)?.importance;
    const isBreach = (each: DescribedRow) => importanceOf(each) === 'breach';
    const isElection = ({ row }: DescribedRow) => row === electionIn(step, words.leaderRole);
    const isBackground = (each: DescribedRow) => BACKGROUND.has(each.row.kind) && !isElection(each);
    const actions = rows.filter((each) => !TRIGGERS.has(each.row.kind) || isExplained(each) || each.weight === 'event');
    const focused = actions.filter(({ row }) => focus.includes(row));
    const explained = actions.filter(isExplained);
    // Whatever else a node does as it restarts or takes over matters only if the violation is about it.
    const turns = actions.filter((each) => each.row.kind === 'restart' || isElection(each));
    const concerned = actions.filter(({ row }) => topics.cover(row) && !turns.some((each) => each.row === row));
    const groups = [
      focused.filter(isBreach).slice(-1),
      explained.filter(isBreach).slice(-1),
      turns.length === 0 ? [] : [...turns, ...concerned.filter(({ row }) => focus.includes(row)).slice(-1)],
      focused.filter(isExplained),
      // The protocol's reason describes the decision that a write or an observation only records.
      explained.filter((each) => importanceOf(each) !== 'routine'),
      focused.filter((each) => !isBackground(each)),
      explained,
      message === undefined ? [] : [message],
      actions.filter((each) => each.weight !== 'detail' && !isBackground(each)),
      actions.filter(({ weight }) => weight !== 'detail'),
      actions.filter(({ row }) => DISK_WRITES.has(row.kind)),
      actions.slice(0, 1),
      rows,
    ];
    return groups.find((group) => group.length > 0)!.slice(0, CLAUSES_AT_MOST);
  }

  private clauseOf(described: DescribedRow, step: Step): string {
    const { row, text, briefNote, listsVoters } = described;
    const note = briefNote ?? described.note;
    const reason = this.facts.reasons.get(row);
    if (reason !== undefined) return reasonInWords(reason);
    if (summaryOf(row) !== null) return text;
    if (listsVoters) return `becomes ${text} (${note})`;
    switch (row.kind) {
      case 'console:output':
        return cutAtWord(text, LONGEST_LOG_LINE);
      case 'role':
        if (described.stepsDown) return text;
        return `${described.remains ? 'remains' : 'becomes'} ${text}`;
      case 'send': {
        // A message that waits for a sync leaves in a later step.
        const sends = [step.rows, this.facts.senders.sentBy(step)].find((rows) => rows.includes(described));
        return withNote(sends ? sendsInWords(sends, messageTypeOf(row)) : text, this.gistOfMessage(row));
      }
      case 'deliver':
      case 'drop':
        return withNote(text, this.gistOfMessage(row));
      case 'cell':
      case 'map':
        return this.writeInWords(row);
      case 'append':
        return withNote(text, note === null || membersOf(row.entry) !== null ? null : this.gist(row.entry));
      case 'fault':
        if (row.intercepted !== undefined) return withNote(text, this.gistOfMessage(row.intercepted as TraceRow));
        return described.tone !== 'bad' ? withNote(text, this.sizeOf(row)) : text;
      case 'apply':
        return withNote(text, row.command === undefined ? note : this.gist(parsed(String(row.command))));
      case 'ok':
      case 'fail': {
        const { process: session, sequence } = row;
        const isNamed = this.facts.topics.cover({ ...row, session });
        return withNote(text, isNamed ? `command ${sequence} of session ${session}` : null);
      }
      default:
        return row.kind.includes(':') && note !== null ? this.observationInWords(row) : withNote(text, note);
    }
  }

  private sizeOf(row: TraceRow): string | null {
    const fault = this.facts.needed.find(({ verb, startUs }) => verb === row.verb && startUs === row.timeUs);
    return printable(fault?.size?.join(', ') ?? '') || modifiersOf(row);
  }

  private writeInWords({ kind, name, key, value }: TraceRow): string {
    const variable = kind === 'map' ? `${valueInWords(name)}[${valueInWords(key)}]` : valueInWords(name);
    if (kind === 'map' && value === undefined) return `deletes ${variable}`;
    const gist = this.gist(value);
    return gist === null ? `writes ${variable}` : `writes ${variable} = ${gist}`;
  }

  /** Names the message or timer behind an action. A reason already says what the node went by. */
  private causeOf(step: Step, shown: readonly DescribedRow[], sent: TraceRow | null, isNamed: boolean): string | null {
    const trigger = triggerOf(step);
    const { reasons, words } = this.facts;
    const isOrdinaryElection = !isNamed && shown[0]!.row === electionIn(step, words.leaderRole);
    const isExplained =
      isOrdinaryElection || shown.some(({ row, listsVoters, remains }) => reasons.has(row) || listsVoters || remains);
    if (trigger.kind === 'deliver' && sent?.original !== undefined)
      return `on an altered ${messageTypeOf(trigger)} (${alterationOf(sent)})`;
    if (shown[0]!.row === trigger && !this.facts.reasons.has(trigger)) return null;
    if (trigger.kind === 'timeout') {
      const isOwn = !isExplained && !this.facts.words.notation?.hasPluginTimers;
      return isOwn ? `its ${timerInWords(valueInWords(trigger.timer))} had expired` : null;
    }
    const type = trigger.kind === 'deliver' ? messageTypeOf(trigger) : null;
    if (type === null || trigger.decoded !== undefined || answererOf(step, this.facts.senders) !== null) return null;
    if (this.isSecondCopy(step)) return `on a second copy of ${trigger.from}'s ${type}`;
    const gist = this.gistOfMessage(trigger, shown.find(({ row }) => row.kind === 'send')?.row);
    const message = gist === null ? type : `${type} (${gist})`;
    if (sent !== null && step.timeUs - sent.timeUs >= LATE_US) return `on ${message} sent at ${instant(sent.timeUs)}`;
    // The fields of a segment say nothing about the application.
    if (isExplained || isSegment(trigger)) return null;
    // A stored value repeats the fields of the message.
    if (shown.every(({ row }) => STORES.has(row.kind))) return reasons.size === 0 ? `on ${type}` : null;
    const isDecisive = isNamed || reasons.size === 0 || shown.some(({ row }) => row.kind === 'truncate');
    return `on ${isDecisive ? message : type}`;
  }

  /** Says who answered a client, in which role, and who had the value by then. */
  private answerOf(step: Step): string | null {
    const { senders, steps, words, value } = this.facts;
    const answerer = answererOf(step, senders);
    if (answerer?.node == null) return null;
    const roles = steps.slice(0, answerer.index + 1).flatMap(({ rows }) => rows.map(({ row }) => row).filter(isRole));
    const own = roles.findLast(({ node }) => node === answerer.node);
    const epoch = Number(own?.epoch) > 0 ? ` of ${epochInWords(own!.epoch, words)}` : '';
    const latest = roles.findLast(({ role }) => role === words.leaderRole);
    const isDeposed = own?.role === words.leaderRole && Number(latest?.epoch) > Number(own.epoch);
    const isElected = steps.some((each) => electionIn(each, words.leaderRole) !== undefined);
    const role =
      own === undefined || !isElected ? '' : `${isDeposed ? ', still' : ''} as ${valueInWords(own.role)}${epoch}`;
    const holders = step === value?.acknowledged && value.holders !== null ? `, ${value.holders}` : '';
    return `${answerer.node} answers${role}${holders}`;
  }

  private isSecondCopy(step: Step): boolean {
    return this.copiesOf(step).some(({ index }) => index < step.index);
  }

  private wasDeliveredAgain(step: Step): boolean {
    return this.facts.relevant.some((other) => other.step.index > step.index && isSameDelivery(other.step, step));
  }

  private copiesOf(step: Step): readonly Step[] {
    this.stepsByMessage ??= Map.groupBy(this.facts.steps, (each) => triggerOf(each).id);
    const { id } = triggerOf(step);
    return id === undefined ? [] : (this.stepsByMessage.get(id) ?? []).filter((other) => isSameDelivery(other, step));
  }

  /** @param told a message whose fields the sentence already has */
  private gistOfMessage({ message }: TraceRow, told?: TraceRow): string | null {
    const known = new Set(fieldsOf(told?.message).map((field) => inFull(field)));
    return this.gist(Object.fromEntries(fieldsOf(message).filter((field) => !known.has(inFull(field)))));
  }

  /** Formats `lock:granted` as `reports lock granted (token 3)`, or as `reports lock 7 granted` if it has a field `lock`. */
  private observationInWords({ timeUs: _time, kind, node: _node, observed, ...others }: TraceRow): string {
    const [topic = '', ...event] = kind.split(':');
    const { [topic]: subject, ...fields } = { ...(observed as object | undefined), ...others } as TraceRow;
    const words = [topic, this.gist(subject ?? {}), ...event].filter((word) => word !== null);
    return withNote(`reports ${printable(words.join(' '))}`, this.gist(fields));
  }

  private gist(value: unknown): string | null {
    return gistOf(this.facts.words.notation?.value(value) ?? value);
  }
}

function lookOf({ glyph, tone, weight, row }: DescribedRow): Pick<SliceRow, 'glyph' | 'tone'> {
  return { glyph: weight === 'detail' && row.kind !== 'timeout' && row.kind !== 'drop' ? '●' : glyph, tone };
}

function joined(clauses: readonly string[]): string {
  return clauses.length < 2 ? clauses.join() : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`;
}

function withNote(text: string, note: string | null): string {
  return note === null ? text : `${text} (${note})`;
}

function reasonInWords({ action, because }: Reason): string {
  return because === null ? action : `${action}: ${because}`;
}

function isRole({ kind }: TraceRow): boolean {
  return kind === 'role';
}

function isSameDelivery(one: Step, other: Step): boolean {
  const [a, b] = [triggerOf(one), triggerOf(other)];
  return a.kind === 'deliver' && b.kind === 'deliver' && a.id !== undefined && a.id === b.id && a.node === b.node;
}
