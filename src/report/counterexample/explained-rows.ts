import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { noteOf } from '../narration/caption.ts';
import { type Reasons, TONES } from '../narration/reasons.ts';
import type { DescribedRow } from './counterexample.ts';

/** Adds each reason to the line that reports the same action, or else as a line of its own. */
export function withReasons(
  described: readonly DescribedRow[],
  trace: readonly TraceRow[],
  reasons: Reasons | undefined,
): readonly DescribedRow[] {
  if (reasons === undefined || reasons.size === 0) return described;
  const lines = new Map(described.map((line) => [line.row, line]));
  return trace.flatMap((row) => {
    const line = lines.get(row);
    const reason = reasons.get(row);
    if (reason === undefined) return line ?? [];
    const { action, because, importance } = reason;
    const tone = TONES[importance];
    if (line !== undefined && (line.text === action || line.text.startsWith(`${action}: `))) {
      return { ...line, note: noteOf(because, line.note), ...(importance === 'breach' && { tone }) };
    }
    const weight = importance === 'routine' ? 'detail' : 'event';
    const own: DescribedRow = {
      timeUs: row.timeUs,
      node: row.node,
      row,
      glyph: '•',
      tone,
      text: action,
      note: because,
      weight,
      isReason: true,
    };
    return line === undefined ? own : [line, own];
  });
}
