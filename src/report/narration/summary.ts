import { transactionName } from '../../core/base/text/transaction-name.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { TimelineOptions } from '../counterexample/format-timeline.ts';
import { timelineTable } from '../counterexample/timeline.ts';
import { stack } from '../terminal/text.ts';
import type { TracePart } from '../traces/trace-format.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';
import type { Caption } from './caption.ts';
import { captionsOf } from './captions.ts';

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
