import type { TraceRow } from '../../runner/result.js';
import type { TimelineOptions } from '../counterexample/format-timeline.js';
import { timelineTable } from '../counterexample/timeline.js';
import { stack } from '../terminal/text.js';
import type { TraceSetting } from '../traces/trace-setting.js';
import { captionsOf } from './captions.js';

/** Formats the captions that the player shows as subtitles. Returns an empty string if none match the filters. */
export function formatSummary(trace: readonly TraceRow[], setting: TraceSetting, options: TimelineOptions): string {
  const { fromUs = 0, untilUs = Number.POSITIVE_INFINITY, nodes, grep = '' } = options;
  const rows = captionsOf(trace, setting, options.violations)
    .filter(({ weight, timeUs }) => weight > 1 && timeUs >= fromUs && timeUs <= untilUs)
    .filter(
      (caption) =>
        nodes === undefined || caption.nodes.length === 0 || caption.nodes.some((name) => nodes.includes(name)),
    )
    .filter(({ text, note }) => `${text} ${note ?? ''}`.toLowerCase().includes(grep.toLowerCase()))
    .map((caption) => ({ ...caption, node: null, glyph: ' ' }));
  return stack([timelineTable(rows, options.painter, options.columns)]);
}
