import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { isWorkedExample, narratorContextOf, type TraceSetting } from '../traces/trace-setting.ts';
import type { Topic } from './caption.ts';
import { operations } from './clients.ts';

/** Returns the topics for the steps that a protocol takes when nothing fails, if its picture describes them. */
export function normalSteps(trace: readonly TraceRow[], setting: TraceSetting): readonly Topic[] {
  const narrators = setting.protocol.picture?.narrators?.(narratorContextOf(trace, setting));
  if (narrators === undefined) return isWorkedExample(setting) ? [operations] : [];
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
  return [operations, ...topics];
}
