import { instant } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { left, printable, right, widest, wrap } from '../terminal/text.ts';
import type { TracePart } from '../traces/trace-format.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';
import { hiddenCount, type LogState, legendOf, logStateOf, UNKNOWN_LOG } from './log-state.ts';

/** The numbers of entries to try, until the logs fit the terminal. */
const ENTRY_COUNTS = [16, 12, 8, 4];
const BRACKETS = { known: '[]', unknown: '()' } as const;

/** Draws the logs at the end of a part of a trace for a terminal. Returns no lines if there is nothing to draw. */
export function logsAsText(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  part: TracePart,
  columns: number,
): readonly string[] {
  let lines: readonly string[] = [];
  for (const count of ENTRY_COUNTS) {
    const state = logStateOf(trace, setting, part, count);
    if (state === null) break;
    const showsEpochs = state.logs.some(({ cells }) => cells?.some(({ text, colour }) => Number(text) === colour));
    const key = showsEpochs ? `each entry shows its ${setting.protocol.picture?.epochName ?? 'epoch'}` : state.legend;
    const legend = printable([key, ...legendOf(state, BRACKETS)].filter(Boolean).join(' · '));
    lines = [`Logs at ${instant(state.timeUs)}`, ...tableOf(state), ...wrap(legend, columns)];
    if (widest(lines) <= columns) break;
  }
  return lines;
}

function tableOf({ indexes, logs }: LogState): readonly string[] {
  const width = widest([...indexes.map(String), ...logs.flatMap(({ cells }) => (cells ?? []).map(({ text }) => text))]);
  const cell = (text: string, brackets = '  ') => `${brackets[0]}${right(text, width)}${brackets[1]}`;
  const rows = [
    ['index', '', indexes.map((index) => cell(String(index))).join(''), '', ''],
    ...logs.map(({ name, state, cells, earlier, later }) => {
      const entries = cells?.map(({ text, commitment }) =>
        cell(text || '?', commitment ? BRACKETS[commitment] : undefined),
      );
      return [name, hiddenCount(earlier), entries?.join('') ?? UNKNOWN_LOG, hiddenCount(later), state];
    }),
  ];
  return aligned(rows, ' ');
}

/** Pads each column to its widest cell. */
export function aligned(rows: readonly (readonly string[])[], gap: string): readonly string[] {
  const widths = rows[0]!.map((_, column) => widest(rows.map((row) => row[column]!)));
  return rows.map((row) =>
    row
      .map((text, column) => left(text, widths[column]!))
      .join(gap)
      .trimEnd(),
  );
}
