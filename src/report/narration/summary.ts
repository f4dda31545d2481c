import { transactionName } from '../../core/base/text/transaction-name.js';
import type { TraceRow } from '../../core/runner/result.js';
import type { TimelineOptions } from '../counterexample/format-timeline.js';
import { timelineTable } from '../counterexample/timeline.js';
import { stack } from '../terminal/text.js';
import type { TracePart } from '../traces/trace-format.js';
import type { TraceSetting } from '../traces/trace-setting.js';
import type { Caption } from './caption.js';
import { captionsOf } from './captions.js';

export interface SummaryPart extends TracePart {
  /** Selects the captions that contain this string, ignoring case. */
  readonly grep?: string | undefined;
}

/** Returns the captions that a summary lists, as text or as a figure. */
export function keyMoments(trace: readonly TraceRow[], setting: TraceSetting, part: SummaryPart): readonly Caption[] {
  const { fromUs = 0, untilUs = Number.POSITIVE_INFINITY, nodes, grep = '' } = part;
  const sought = [grep, transactionName(grep)].map((each) => each.toLowerCase());
  return captionsOf(trace, setting, part.violations)
    .filter(({ weight, timeUs }) => weight > 1 && timeUs >= fromUs && timeUs <= untilUs)
    .filter(
      (caption) =>
        nodes === undefined || caption.nodes.length === 0 || caption.nodes.some((name) => nodes.includes(name)),
    )
    .filter(({ text, note }) => sought.some((each) => `${text} ${note ?? ''}`.toLowerCase().includes(each)));
}

/** Formats the captions that the player shows as subtitles. Returns an empty string if none match the filters. */
export function formatSummary(trace: readonly TraceRow[], setting: TraceSetting, options: TimelineOptions): string {
  const rows = keyMoments(trace, setting, options).map((caption) => ({ ...caption, node: null, glyph: ' ' }));
  return stack([timelineTable(rows, options.painter, options.columns)]);
}
