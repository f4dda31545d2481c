import type { MessageLabel, PicturedMessage } from '../../core/protocol/picture.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { attempt } from '../counterexample/attempt.ts';
import { typeOf } from '../counterexample/message-fields.ts';
import { fateOf } from '../counterexample/narrate.ts';
import { TraceContext } from '../counterexample/trace-context.ts';
import type { Caption } from '../narration/caption.ts';
import type { SummaryPart } from '../narration/summary.ts';
import { isWithin } from '../traces/trace-format.ts';
import { narratorContextOf, type TraceSetting } from '../traces/trace-setting.ts';
import type { Sentence } from './slide.ts';

/** One row of a figure of messages. It has a caption, a message that arrives, or both. */
export interface StoryRow extends Pick<Caption, 'timeUs' | 'text' | 'note' | 'tone' | 'nodes'> {
  /** What the same node also did in that event. */
  readonly also?: readonly Sentence[];
  readonly arrow: StoryArrow | undefined;
  /** The nodes that are down after this row. */
  readonly down: readonly string[];
}

export interface StoryArrow {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly answer: MessageLabel['answer'];
  readonly isLost: boolean;
}

/**
 * Pairs each caption with the message that caused it, and adds the yes and no replies to those messages. If no captions
 * describe the protocol's steps, every message is included.
 */
export function storyOf(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  captions: readonly Caption[],
  part: SummaryPart,
): readonly StoryRow[] {
  const showsAll =
    part.grep === undefined && (captions.length === 0 || setting.protocol.picture?.narrators === undefined);
  const messages = new ShownMessages(trace, setting);
  const captionsAt = Map.groupBy(captions, ({ row }) => Math.max(0, row - 1));
  /** The rows in order. A message has a row of its own only until a caption takes it over. */
  const story = new Map<TraceRow | Caption, StoryRow>();
  let down: readonly string[] = [];
  for (const [at, row] of trace.entries()) {
    const { kind, node, timeUs } = row;
    messages.follow(row);
    if (kind === 'crash') down = [...down, node!];
    if (kind === 'restart') down = down.filter((name) => name !== node);
    const isArrival = (kind === 'deliver' || kind === 'drop') && row.from !== row.to;
    if (isArrival && (showsAll || messages.isAwaited(row)) && isWithin(row, part)) {
      const arrow = messages.arrowOf(row);
      const note = arrow.isLost ? `${arrow.text} ${fateOf(row)}` : null;
      story.set(row, { timeUs, text: '', note, tone: 'plain', nodes: [], arrow, down });
    }
    for (const caption of captionsAt.get(at) ?? []) {
      const lost = isArrival && kind === 'drop' && caption.kind === 'fault' ? row : undefined;
      const cause = caption.kind === 'fault' || caption.kind === 'violation' ? lost : messages.takeCauseOf(row);
      if (cause !== undefined) story.delete(cause);
      story.set(caption, { ...caption, arrow: cause && messages.arrowOf(cause), down });
    }
  }
  return byEvent([...story.values()]);
}

/** A row has room for this many further captions. */
const MOST_ALSO = 2;

/** Joins the captions of one event, such as a timeout that makes a node suspect a peer and ask the others. */
function byEvent(rows: readonly StoryRow[]): readonly StoryRow[] {
  const joined: StoryRow[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    const also = last?.also ?? [];
    const isSame = last?.timeUs === row.timeUs && row.nodes.length === 1 && String(last.nodes) === String(row.nodes);
    if (isSame && row.arrow === undefined && also.length < MOST_ALSO) {
      joined[joined.length - 1] = { ...last, also: [...also, row], down: row.down };
    } else joined.push(row);
  }
  return joined;
}

/** Chooses the messages that belong to captions. */
class ShownMessages {
  private readonly labelOf: (row: TraceRow) => MessageLabel;
  private readonly context = new TraceContext();
  /** The latest delivery on each link to which the receiver has not responded. */
  private readonly unanswered = new Map<string, TraceRow>();
  /** The request that the current row answers with yes or no. */
  private request: TraceRow | undefined;
  private readonly taken = new Set<TraceRow>();
  /** The IDs of the messages whose arrivals are shown. */
  private readonly awaited = new Set<unknown>();

  constructor(trace: readonly TraceRow[], setting: TraceSetting) {
    const context = narratorContextOf(trace, setting);
    this.labelOf = ({ message }) =>
      attempt(() => setting.protocol.picture?.message?.(message as PicturedMessage, context)) ?? {};
  }

  follow(row: TraceRow): void {
    const { kind, from, to } = row;
    this.context.follow(row);
    this.request = undefined;
    if (kind === 'deliver') this.unanswered.set(`${from} ${to}`, row);
    if (kind !== 'send' || this.labelOf(row).answer === undefined) return;
    this.request = this.unanswered.get(`${to} ${from}`);
    this.unanswered.delete(`${to} ${from}`);
    if (this.request !== undefined && this.taken.has(this.request)) this.awaited.add(row.id);
  }

  isAwaited({ id }: TraceRow): boolean {
    return this.awaited.has(id);
  }

  /** Returns the delivery that caused the current row, unless an earlier caption has it. */
  takeCauseOf(row: TraceRow): TraceRow | undefined {
    if (row.kind === 'send') this.awaited.add(row.id);
    // A reply that has waited for a sync has no trigger.
    const cause = this.context.triggerOf(row) ?? this.request;
    if (cause?.kind !== 'deliver' || cause.from === cause.to || this.taken.has(cause)) return undefined;
    this.taken.add(cause);
    return cause;
  }

  arrowOf(row: TraceRow): StoryArrow {
    const { text = typeOf(row.message) ?? 'message', answer } = this.labelOf(row);
    return { from: String(row.from), to: String(row.to), text: String(text), answer, isLost: row.kind === 'drop' };
  }
}
