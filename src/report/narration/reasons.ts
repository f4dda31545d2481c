import { printable } from '../../core/base/text/display.ts';
import { span } from '../../core/base/text/quantities.ts';
import { faultNamed } from '../../core/faults/traits.ts';
import { DISK_WRITES } from '../../core/models/durable-writes.ts';
import type { Handler, Reason } from '../../core/protocol/narration/reasons.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { attempt } from '../counterexample/attempt.ts';
import type { Tone } from '../counterexample/timeline.ts';
import { startsHandler, TraceContext } from '../counterexample/trace-context.ts';
import { narratorContextOf, type TraceSetting } from '../traces/trace-setting.ts';
import { TracedDisks } from './traced-disks.ts';

export type Reasons = ReadonlyMap<TraceRow, Reason>;

export const TONES: Readonly<Record<Reason['importance'], Tone>> = {
  routine: 'plain',
  step: 'plain',
  notable: 'warn',
  wait: 'warn',
  breach: 'bad',
};

/**
 * Explains the decisions in a trace, if its protocol has explainers. Timelines and captions both show the result.
 *
 * @param onRepeat receives each row that is left out because its node still waits for the same reason
 */
export function reasonsOf(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  onRepeat?: (row: TraceRow) => void,
): Reasons {
  const reasons = new Map<TraceRow, Reason>();
  const explainers = setting.protocol.picture?.explainers?.({ ...narratorContextOf(trace, setting), span });
  if (explainers === undefined) return reasons;
  const context = new TraceContext();
  const disks = new TracedDisks(trace, setting);
  /** The messages of a Byzantine node do not show what it decided. */
  const honest = new Set<unknown>(setting.nodes.map(({ name }) => name));
  const toldWaits = new Map<string | null, Set<string>>();
  const isRepeated = (node: string | null, { importance, action, because }: Reason) => {
    if (importance !== 'wait') return false;
    const told = toldWaits.getOrInsertComputed(node, () => new Set());
    const sentence = `${action}: ${because}`;
    const isTold = told.has(sentence);
    told.add(sentence);
    return isTold;
  };
  for (const [at, row] of trace.entries()) {
    const { kind, node } = row;
    context.follow(row);
    if (kind === 'crash' || kind === 'role') toldWaits.delete(node);
    if (kind === 'fault' && faultNamed(String(row.verb))?.lies !== undefined) {
      for (const name of row.nodes as readonly string[]) honest.delete(name);
    }
    if (honest.has(node) && kind !== 'drop') {
      const isLoss = DISK_WRITES.has(kind) && context.isDown(node);
      const handler = { trigger: context.triggerOf(row), disk: disks.of(node), isLoss, ...lookAhead(trace, at) };
      // A protocol that borrows the picture can have messages and writes of another shape.
      const reason = explainers.map((explain) => attempt(() => explain(row, handler))).find(Boolean);
      if (reason !== undefined && isRepeated(node, reason)) onRepeat?.(row);
      else if (reason !== undefined) reasons.set(row, asPrintable(reason));
    }
    disks.follow(row);
  }
  return reasons;
}

function lookAhead(trace: readonly TraceRow[], at: number): Pick<Handler, 'leadsTo' | 'rest'> {
  const { node, timeUs } = trace[at]!;
  const rest = () => {
    const rows: TraceRow[] = [];
    for (let next = at + 1; trace[next]?.timeUs === timeUs; next += 1) {
      const row = trace[next]!;
      if (row.node !== node) continue;
      if (startsHandler(row)) break;
      rows.push(row);
    }
    return rows;
  };
  return {
    rest,
    leadsTo: (kind, name) => rest().some((row) => row.kind === kind && (name === undefined || row.name === name)),
  };
}

function asPrintable(reason: Reason): Reason {
  return { ...reason, action: printable(reason.action), because: reason.because && printable(reason.because) };
}
