import { type ClientOperation, groupBy } from '../../workloads/history-recorder.js';
import { outageRuleOf } from '../recording/outage-rule.js';
import type { Continuation } from './continuation.js';
import { canRetry, type Retry } from './retries.js';

/** Operations of which one must succeed, and what to retry to that end. */
export interface OperationGroup extends Retry {
  /** A plural noun phrase, such as `'read' operations on x4`. */
  readonly name: string;
  /** What shows that the group works. An `answer` is a success, or a rejection that the data model allows, as of a `cas`. */
  readonly needs: 'response' | 'answer' | 'success';
  /** The operation of the group that was invoked last before the run ended. */
  readonly latest: ClientOperation;
}

export const ALL_OPERATIONS = 'operations';

export function includes({ types, key, client }: Retry, operation: ClientOperation): boolean {
  return (
    types.includes(operation.f) &&
    (key === undefined || key === operation.key) &&
    (client === undefined || client === operation.client)
  );
}

/** Returns the operation of a group that succeeded last. */
function lastSuccess({ observers }: Continuation, group: OperationGroup): ClientOperation | undefined {
  return observers.history.findLast((each) => each.outcome === 'ok' && includes(group, each));
}

/** Returns a function that says whether an operation shows that its group works. */
export function successOf(run: Continuation, group: OperationGroup): (operation: ClientOperation) => boolean {
  const { isAnswer } = outageRuleOf(run.scenario);
  return (operation) => {
    if (!includes(group, operation)) return false;
    if (operation.outcome !== 'fail') return operation.outcome === 'ok';
    if (group.needs === 'response' || (group.needs === 'answer' && isAnswer(operation))) return true;
    // Some operations are rightly always rejected, such as a read of a key that nobody writes.
    return lastSuccess(run, group) === undefined;
  };
}

/** Lists the groups that the run has not shown to work at its end, the widest first. */
export function openGroups(run: Continuation, isOnlyReads: boolean): readonly OperationGroup[] {
  const { scenario, observers, simulation } = run;
  const { isWrite } = outageRuleOf(scenario);
  const recent = observers.history.latestOperations.filter((each) => !(isOnlyReads && isWrite(each)));
  const updates = recent.filter(isWrite);
  const types = typesOf(recent);
  const byType = latestOfEach(recent, ({ f }) => f).map((latest): OperationGroup => {
    return { name: `'${latest.f}' operations`, types: [latest.f], needs: 'answer', latest };
  });
  const byKey = latestOfEach(recent, ({ f, key }) => `${f} ${key}`).map((latest): OperationGroup => {
    const { f, key } = latest;
    return { name: `'${f}' operations on ${key}`, types: [f], key, needs: 'answer', latest };
  });
  const byClient = latestOfEach(recent, ({ client }) => client).map((latest): OperationGroup => {
    const { client } = latest;
    return { name: `the operations of ${simulation.nameOf(client)}`, types, client, needs: 'response', latest };
  });
  const served = observers.remaining.clients;
  const groups = [
    ...asOneGroup(ALL_OPERATIONS, isOnlyReads ? [] : recent, 'response'),
    ...asOneGroup('updates', updates, 'response'),
    ...byType,
    ...byKey.filter(({ key }) => key !== ''),
    ...byClient.filter(({ client }) => served.includes(client!)),
    ...asOneGroup('updates', updates, 'success'),
  ];
  // A success from before the faults ended shows nothing. One retry for each type is cheap, but one for each key is not.
  const untried = canRetry(run) ? byType.filter(({ latest }) => latest.invokedUs < scenario.run.forUs) : [];
  return groups.filter((group) => untried.includes(group) || !successOf(run, group)(group.latest));
}

export function typesOf(operations: readonly ClientOperation[]): readonly string[] {
  return [...new Set(operations.map(({ f }) => f))];
}

function latestOfEach<Key>(
  recent: readonly ClientOperation[],
  keyOf: (operation: ClientOperation) => Key,
): readonly ClientOperation[] {
  return [...groupBy(recent, keyOf).values()].map(([latest]) => latest!);
}

function asOneGroup(
  name: string,
  recent: readonly ClientOperation[],
  needs: OperationGroup['needs'],
): readonly OperationGroup[] {
  return recent.slice(0, 1).map((latest) => ({ name, types: typesOf(recent), needs, latest }));
}
