import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { narrate, type Words } from '../counterexample/narrate.ts';
import type { TimelineRow } from '../counterexample/timeline.ts';
import { plural } from '../terminal/text.ts';
import { isShortExample, type TraceSetting } from '../traces/trace-setting.ts';
import type { Caption } from './caption.ts';
import { captionsOf } from './captions.ts';

/** The number of events that are described after a command. */
const MOST_EFFECTS = 8;

const CLIENT_EVENTS: ReadonlySet<string> = new Set(['invoke', 'ok', 'fail']);

/** These rows add nothing to a decision that their node makes at the same moment. */
const BY_PRODUCTS: ReadonlySet<string> = new Set(['mark', 'role', 'vote']);

/** Ranks that continue the weights of captions, for the rows that have none. */
const RANKS = { mechanics: 0, event: 1, client: 2 } as const;

type Effect = TimelineRow & { readonly rank: number };

/**
 * Describes what one of the user's commands did, which is the trace from `firstRow` on. It keeps the most
 * important captions and events, and mentions messages and writes only if nothing else happened.
 */
export function effectsOf(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  words: Words,
  firstRow: number,
): readonly TimelineRow[] {
  // A session consists of steps, so every decision is captioned as in a worked example.
  const example = { ...setting, steps: [] };
  const tellsResults = isShortExample(trace, example);
  const captions = captionsOf(trace, example).filter(({ row }) => row > firstRow);
  const hasReasons = setting.protocol.picture?.explainers !== undefined;
  const isDecision = ({ kind, row }: Caption) => kind === 'step' || trace[row - 1]!.kind !== 'mark';
  const hasDecision = ({ node, timeUs }: TraceRow) =>
    captions.some((caption) => caption.timeUs === timeUs && caption.nodes[0] === node && isDecision(caption));
  const all = trace.slice(firstRow).flatMap((row, offset): readonly Effect[] => {
    // The timeline's words for a lost message include its fields.
    if (row.kind === 'drop') return [uncaptioned(row, setting, words)];
    const own = captions.filter(
      (caption) => caption.row === firstRow + offset + 1 && !(hasReasons && isEcho(caption, row)),
    );
    // The reasons already cover what the protocol reports to its own checks, such as `transaction:locked`.
    if (own.length === 0 && hasReasons && row.kind.includes(':')) return [];
    if (BY_PRODUCTS.has(row.kind) && !own.some(isDecision) && hasDecision(row)) return [];
    // The timeline's words for an operation include its result.
    if (own.length === 0 || (CLIENT_EVENTS.has(row.kind) && !tellsResults)) return [uncaptioned(row, setting, words)];
    const told = own.some(isDecision) ? own.filter(isDecision) : own;
    return told.map(({ timeUs, text, note, tone, weight }) => ({
      timeUs,
      node: null,
      glyph: ' ',
      text,
      note,
      tone,
      rank: weight,
    }));
  });
  const notable = all.filter(({ rank }) => rank > RANKS.mechanics);
  const candidates = notable.length > 0 ? notable : all;
  const isTrouble = ({ tone }: Effect) => Number(tone === 'warn' || tone === 'bad');
  const ranked = candidates.toSorted((a, b) => b.rank - a.rank || isTrouble(b) - isTrouble(a));
  const kept = new Set(ranked.slice(0, MOST_EFFECTS));
  const shown = candidates.filter((effect) => kept.has(effect));
  const omitted = candidates.length - shown.length;
  if (omitted === 0) return shown;
  return [...shown, { ...shown.at(-1)!, node: null, tone: 'dim', text: plural(omitted, 'more event'), note: null }];
}

/** A response that has waited for a sync can repeat its decision in other words, and after its consequences. */
function isEcho({ note }: Caption, { kind }: TraceRow): boolean {
  return kind === 'send' && note === null;
}

function uncaptioned(row: TraceRow, { protocol: { marks } }: TraceSetting, words: Words): Effect {
  const { timeUs, node, kind } = row;
  const line = { timeUs, node, ...narrate(row, words) };
  if (CLIENT_EVENTS.has(kind)) return { ...line, rank: RANKS.client };
  // The subject of this sentence is the message.
  if (kind === 'drop') return { ...line, node: null, rank: row.reason === 'blocked' ? RANKS.mechanics : RANKS.event };
  if (line.tone === 'dim') return { ...line, note: null, rank: RANKS.mechanics };
  const isDescribed = kind === 'mark' && Object.hasOwn(marks, String(row.name));
  return { ...line, ...(isDescribed && { text: `· ${marks[String(row.name)]}` }), rank: RANKS.event };
}
