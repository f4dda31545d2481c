import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import type { TraceSetting } from './trace-setting.ts';

/** The part of a run to export. The default is the whole run. */
export interface TracePart {
  /** Inclusive bounds in microseconds of virtual time. */
  readonly fromUs?: number | undefined;
  readonly untilUs?: number | undefined;
  /** Restricts the export to these nodes, their messages and the events that belong to no node. */
  readonly nodes?: readonly string[] | undefined;
  /** The violations that a diagram marks. */
  readonly violations?: readonly RunViolation[] | undefined;
}

/** An output format for `--trace`. */
export interface TraceFormat {
  readonly name: string;
  readonly about: string;
  /**
   * The file extensions that select the format. By default, the format is selected if any dot-separated part of the
   * file name equals `name`.
   */
  readonly extensions?: readonly string[];
  write(trace: readonly TraceRow[], setting: TraceSetting, part?: TracePart): Iterable<string>;
}

export function isWithin({ timeUs, node, from, to }: TraceRow, part: TracePart): boolean {
  const { fromUs = 0, untilUs = Number.POSITIVE_INFINITY, nodes } = part;
  if (timeUs < fromUs || timeUs > untilUs) return false;
  return nodes === undefined || node === null || nodes.some((name) => name === node || name === from || name === to);
}

export const rowsWithin = (trace: readonly TraceRow[], part: TracePart = {}) =>
  trace.filter((row) => isWithin(row, part));
