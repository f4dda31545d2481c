import { printable } from '../../core/base/text/display.ts';
import { instant } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { describeEvents } from '../counterexample/counterexample.ts';
import { contentOf, typeOf } from '../counterexample/message-fields.ts';
import { fateOf } from '../counterexample/narrate.ts';
import { type Notation, notationOf } from '../counterexample/notation.ts';
import type { Tone } from '../counterexample/timeline.ts';
import { byName } from '../faults-in-words.ts';
import { isWithin, type TracePart } from './trace-format.ts';
import type { TraceSetting } from './trace-setting.ts';

/** One copy of a message. A duplicated message has one arrow per copy. */
export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  /** The message's fields. */
  readonly content: string | null;
  readonly sentUs: number;
  /** The time of the delivery or drop, or null if the message is still in flight at the end of the diagram. */
  endUs: number | null;
  /** Why the message was not delivered, such as `is blocked`. */
  loss: string | null;
}

export type Item = { readonly timeUs: number } & (
  | { readonly kind: 'send' | 'arrival'; readonly arrow: Arrow }
  | {
      readonly kind: 'note';
      readonly node: string | null;
      readonly text: string;
      readonly tone: Tone;
      readonly isDown?: boolean;
    }
);

/** The content of a sequence diagram. */
export interface Sequence {
  readonly title: string;
  readonly participants: readonly string[];
  /** The nodes that are down when the diagram begins. */
  readonly down: ReadonlySet<string>;
  /** In trace order. A message that was sent before the diagram begins has an arrival but no send. */
  readonly items: readonly Item[];
}

/** A message may take less than a millisecond, so a diagram has one more decimal than a report. */
export const diagramTime = (us: number) => instant(us, 4);

/** @param mostItems the maximum number of items. A longer diagram is cut off and ends with a note about the cut. */
export function sequenceOf(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  part: TracePart,
  mostItems: number,
): Sequence {
  const { fromUs = 0, untilUs = trace.at(-1)?.timeUs ?? 0 } = part;
  const notation = notationOf(setting);
  const events = describeEvents(trace, setting.protocol.leaderRole ?? null, untilUs, notation);
  const described = new Map(events.map((event) => [event.row, event]));
  const violations = (part.violations ?? []).filter(({ atUs }) => atUs >= fromUs && atUs <= (part.untilUs ?? atUs));
  const sends = new Map<unknown, TraceRow>();
  const arrows = new Map<unknown, Arrow>();
  const down = new Set<string>();
  const items: Item[] = [];
  const addViolations = (beforeUs: number) => {
    while (violations.length > 0 && violations[0]!.atUs < beforeUs) {
      const { atUs: timeUs, property, message } = violations.shift()!;
      items.push({ kind: 'note', timeUs, node: null, tone: 'bad', text: printable(`${property}: ${message}`) });
    }
  };
  let cutUs: number | null = null;
  for (const row of trace) {
    const { kind, node, timeUs } = row;
    if (kind === 'send') sends.set(row.id, row);
    if (timeUs < fromUs && kind === 'crash') down.add(node!);
    if (timeUs < fromUs && kind === 'restart') down.delete(node!);
    if (!isWithin(row, part)) continue;
    if (items.length >= mostItems) {
      cutUs = timeUs;
      break;
    }
    addViolations(timeUs);
    const event = described.get(row);
    if (event !== undefined) {
      const text = event.note === null ? event.text : `${event.text} (${event.note})`;
      const life = kind === 'crash' || kind === 'restart' ? { isDown: kind === 'crash' } : {};
      items.push({ kind: 'note', timeUs, node, text, tone: event.tone, ...life });
    } else if (kind === 'send') {
      arrows.set(row.id, arrowOf(row, notation));
      items.push({ kind, timeUs, arrow: arrows.get(row.id)! });
    } else if (kind === 'deliver' || kind === 'drop') {
      const arrow = arrows.get(row.id) ?? arrowOf(sends.get(row.id) ?? row, notation);
      arrows.delete(row.id);
      arrow.endUs = timeUs;
      arrow.loss = kind === 'drop' ? fateOf(row) : null;
      items.push({ kind: 'arrival', timeUs, arrow });
    }
  }
  if (cutUs === null) addViolations(Number.POSITIVE_INFINITY);
  else items.push(cutNote(cutUs));
  const servers = setting.nodes.map(({ name }) => name);
  const involved = new Set(
    items.flatMap((item) => (item.kind === 'note' ? (item.node ?? []) : [item.arrow.from, item.arrow.to])),
  );
  const others = [...involved].filter((name) => !servers.includes(name)).sort(byName);
  const shown = servers.filter(
    (name) => involved.has(name) || (part.nodes?.includes(name) ?? servers.length <= MOST_IDLE),
  );
  const participants = [...shown, ...others];
  return {
    title: printable(`${setting.name}, ${diagramTime(fromUs)} to ${diagramTime(cutUs ?? untilUs)}`),
    participants: participants.length === 0 ? servers.slice(0, 1) : participants,
    down,
    items,
  };
}

/** In a larger cluster, servers without any event are left out. */
const MOST_IDLE = 9;

export function cutNote(timeUs: number): Item {
  const text = `The diagram is cut off at ${diagramTime(timeUs)}. To see the rest, export a later time window (replay --from).`;
  return { kind: 'note', timeUs, node: null, tone: 'warn', text };
}

function arrowOf(sent: TraceRow, notation: Notation): Arrow {
  return {
    from: String(sent.from),
    to: String(sent.to),
    label: printable(notation.message(sent.message) ?? typeOf(sent.message) ?? 'message'),
    content: contentOf({ ...sent, message: notation.value(sent.message) }),
    sentUs: sent.timeUs,
    endUs: null,
    loss: null,
  };
}
