// Finds the messages on which a node acted. They stand in for the reasons if a protocol has no explainers.
import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { type Step, triggerOf } from '../../diagnosis/step.ts';
import { clientTypeOf, leavesOf } from '../message-fields.ts';
import { answererOf, type Case, type Point } from './case.ts';

/** Returns the steps in which servers answered the named operations, if a reason or a peer's message decided them. */
export function answers({ steps, senders, reasons, value }: Case, named: readonly Point[]): readonly Point[] {
  // The row of an acknowledged write already says which servers had it.
  const isTold = (step: Step) => step === value?.superseded || (step === value?.acknowledged && reasons.size > 0);
  return named.toReversed().flatMap(({ step }): readonly Point[] => {
    const answerer = isTold(step) ? null : answererOf(step, senders);
    if (answerer === null) return [];
    if (answerer.rows.some(({ row }) => reasons.has(row))) return [{ step: answerer, focus: [] }];
    const source = isFromPeer(answerer) ? answerer : reasons.size > 0 ? undefined : lastNewsBefore(answerer, steps);
    return source === undefined ? [] : [{ step: source, focus: [], message: source.rows[0] }];
  });
}

/** A server that answers at once goes by what it last heard about the key. */
function lastNewsBefore(answerer: Step, steps: readonly Step[]): Step | undefined {
  const key = leavesOf(triggerOf(answerer).message).find(([name]) => name === 'operation.key')?.[1];
  if (key === undefined || key === '') return undefined;
  const isAboutKey = ({ message }: TraceRow) => leavesOf(message).some(([, each]) => each === key);
  return steps
    .slice(0, answerer.index)
    .findLast((step) => step.node === answerer.node && isFromPeer(step) && isAboutKey(triggerOf(step)));
}

/** Returns the steps in which peers sent the messages that the points act on, the latest first. */
export function decidingMessages(facts: Case, points: readonly Point[]): readonly Point[] {
  const { steps, senders } = facts;
  const receipts = [...points, ...answers(facts, points)].map(({ step }) => step).filter(isFromPeer);
  return receipts
    .toSorted((a, b) => b.index - a.index)
    .flatMap((receipt) => {
      const [step, sent] = [senders.of(triggerOf(receipt)), senders.sendOf(triggerOf(receipt))];
      if (step === null) return [];
      return [{ step, focus: [], message: steps.flatMap(({ rows }) => rows).find(({ row }) => row === sent) }];
    });
}

function isFromPeer(step: Step): boolean {
  const { kind, message, from, node } = triggerOf(step);
  return kind === 'deliver' && from !== node && clientTypeOf(message) === null;
}
