import type { Model } from '../../models/model.js';
import type { Microseconds } from '../../sim/message.js';
import { type ClientOperation, isAnswered } from '../../workloads/history-recorder.js';
import { seconds } from '../wording.js';
import type { WindowOutcome } from './monitor.js';

/** If most updates get a response, this many in a row go without one by chance in fewer than 1 of 1,000 runs. */
const MANY = 10;

/**
 * Returns a violation if updates used to get responses, but none has got one since `fromUs`. The responses to reads would
 * otherwise hide a system that has become read-only.
 *
 * @param operations all operations of the run, in the order of their invocation
 */
export function stoppedUpdates(
  operations: readonly ClientOperation[],
  model: Pick<Model, 'operations'>,
  fromUs: Microseconds,
): WindowOutcome {
  const isUpdate = ({ f, outcome }: ClientOperation) => outcome !== null && model.operations[f]?.readOnly !== true;
  const at = operations.findLastIndex((each) => isAnswered(each) && isUpdate(each));
  const last = operations[at];
  if (last === undefined || last.endedUs! >= fromUs) return { kind: 'idle' };
  const [earlier, later] = [operations.slice(0, at + 1).filter(isUpdate), operations.slice(at + 1).filter(isUpdate)];
  // An update that was sent during a fault may fail although the system has recovered.
  const tried = later.filter(({ invokedUs }) => invokedUs >= fromUs);
  if (tried.length < MANY || 2 * earlier.filter(isAnswered).length <= earlier.length) return { kind: 'idle' };
  const message =
    `only reads get a response. The last update that got one ended at ${seconds(last.endedUs!)}, ` +
    `and all ${later.length} later updates got none.`;
  const evidence = [later[0]!, tried[0]!].map(({ client, endedUs }) => ({ node: client, atUs: endedUs! }));
  return { kind: 'late', nodes: [tried[0]!.client], message, evidence };
}
