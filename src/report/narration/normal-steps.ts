import type { TraceRow } from '../../runner/result.js';
import { span } from '../../text/quantities.js';
import { operationInWords } from '../counterexample/narrate.js';
import { narratorContextOf, type TraceSetting } from '../traces/trace-setting.js';
import type { Topic } from './caption.js';

/** Returns the topics for the steps that a protocol takes when nothing fails, if its picture describes them. */
export function normalSteps(trace: readonly TraceRow[], setting: TraceSetting): readonly Topic[] {
  const narrators = setting.protocol.picture?.narrators?.(narratorContextOf(trace, setting));
  if (narrators === undefined) return [];
  const topics = narrators.map(
    (narrate): Topic =>
      () =>
      (row) => {
        try {
          const caption = narrate(row);
          return caption && { tone: 'plain', kind: 'step', ...caption };
        } catch {
          // A Byzantine node, or a protocol that borrows the picture, can send messages of another shape.
          return undefined;
        }
      },
  );
  return [firstOperation, ...topics];
}

/** The first client operation, and its success. */
const firstOperation: Topic = () => {
  let first: TraceRow | undefined;
  return (row) => {
    if (row.kind === 'invoke' && first === undefined) {
      first = row;
      return { weight: 2, tone: 'plain', text: `${row.node} invokes ${operationInWords(row)}` };
    }
    if (row.kind !== 'ok' || first === undefined || row.process !== first.process || row.sequence !== first.sequence)
      return;
    return {
      weight: 2,
      tone: 'good',
      text: `The ${first.f} of ${row.node} succeeds`,
      note: `it took ${span(row.timeUs - first.timeUs)}`,
    };
  };
};
