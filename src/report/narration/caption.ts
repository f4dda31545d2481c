import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { typeOf } from '../counterexample/message-fields.ts';
import type { Words } from '../counterexample/narrate.ts';
import type { Tone } from '../counterexample/timeline.ts';
import type { TraceContext } from '../counterexample/trace-context.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';

/** A key moment of a run, as one sentence. A caption states only facts that the trace shows. */
export interface Caption {
  readonly timeUs: number;
  /** The number of trace rows up to and including the event. */
  readonly row: number;
  readonly text: string;
  readonly note: string | null;
  readonly tone: Tone;
  /** The importance: 3 for a turning point, 2 for a main event, and 1 for a detail. */
  readonly weight: 1 | 2 | 3;
  /** A `step` is one of the steps that the protocol takes when nothing fails. */
  readonly kind: 'election' | 'fault' | 'violation' | 'commit' | 'step' | 'other';
  /** The nodes that the caption is about. */
  readonly nodes: readonly string[];
  /** The index of the replicated log entry that the caption reports as lost. */
  readonly logIndex?: number;
}

/** A caption without its position. The note defaults to none, and the kind to `other`. */
export type Draft = Pick<Caption, 'text' | 'tone' | 'weight'> & Partial<Pick<Caption, 'note' | 'kind' | 'logIndex'>>;

/** The run that is being captioned. */
export interface Narration extends TraceSetting {
  readonly trace: readonly TraceRow[];
  readonly words: Words;
  /** The facts that the rows before the current row have established. */
  readonly context: TraceContext;
}

/** Creates a function that receives every row of one trace in order, and returns the row's caption if it has one. */
export type Topic = (narration: Narration) => (row: TraceRow) => Draft | undefined;

/** Joins the parts of a note, or returns null if there are none. */
export function noteOf(...parts: readonly (string | null | false)[]): string | null {
  return parts.filter(Boolean).join('; ') || null;
}

/** Names the message or timer whose handler produced a row. */
export function causeOf(row: TraceRow, context: TraceContext): string | null {
  const trigger = context.triggerOf(row);
  if (trigger === undefined) return null;
  if (trigger.overdue === true) return `its ${trigger.timer} timer was overdue, because a step skipped time`;
  if (trigger.kind === 'timeout') return `its ${trigger.timer} timer expired`;
  return `it received ${typeOf(trigger.message) ?? 'a message'} from ${trigger.from}`;
}
