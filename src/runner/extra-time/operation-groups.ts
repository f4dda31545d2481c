import { linearizable } from '../../checkers/linearizable.js';
import type { MayStop } from '../../scenario/scenario.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';
import type { Extent } from '../run-result.js';
import type { ExtraTime } from './extra-time.js';

/** The operations that have one of some types, and that match the other fields that are set. */
export interface OperationFilter {
  readonly types: readonly string[];
  /** Set if only updates count. Whether a transaction is one depends on its steps. */
  readonly isOfUpdates?: boolean;
  readonly key?: string;
  readonly client?: NodeId;
  /** The name that a program gives one of its processes in the events file. */
  readonly thread?: string | undefined;
}

/** Operations of which one must succeed. */
export interface OperationGroup extends OperationFilter {
  /** A plural noun phrase, such as `'read' operations on x4`. */
  readonly name: string;
  /** The name of the client or thread, if the group has only one. */
  readonly owner?: string;
  /** What shows that the group works. An `answer` is a success, or a rejection that the data model allows, as of a `cas`. */
  readonly needs: 'response' | 'answer' | 'success';
  /** The operation of the group that was invoked last before the run ended. */
  readonly latest: ClientOperation;
  /** The declaration that covers the group. */
  readonly waiver: Partial<MayStop>;
}

/** How many groups are retried only because no client has tried them since the faults ended. */
export const MOST_UNTRIED = 32;

export function extentOf({ key, client, waiver }: OperationGroup): Extent {
  if (key !== undefined) return 'key';
  if (client !== undefined) return 'client';
  return waiver.classes?.includes('all') ? 'everything' : 'type';
}

export function includes(run: ExtraTime, group: OperationFilter, operation: ClientOperation): boolean {
  const { types, isOfUpdates, key, client, thread } = group;
  return (
    types.includes(operation.f) &&
    (!isOfUpdates || run.outageRule.isWrite(operation)) &&
    (key === undefined || key === operation.key) &&
    (client === undefined || client === operation.client) &&
    (thread === undefined || thread === threadOf(run, operation))
  );
}

function threadOf({ simulation }: ExtraTime, { process }: ClientOperation): string | undefined {
  return simulation.programs.clientProcesses.get(process);
}

/** Omits each group that is part of an earlier one. */
export function widestOf(groups: readonly OperationGroup[]): readonly OperationGroup[] {
  const wide: OperationGroup[] = [];
  return groups.filter((group) => {
    const contains = ({ types, client = group.client }: OperationFilter) =>
      client === group.client && group.types.every((f) => types.includes(f));
    if (wide.some(contains)) return false;
    if (group.key === undefined && group.thread === undefined) wide.push(group);
    return true;
  });
}

/** Whether an operation shows that a group works. */
export function isSuccess(run: ExtraTime, group: OperationGroup, operation: ClientOperation): boolean {
  if (!includes(run, group, operation)) return false;
  if (operation.outcome !== 'fail') return operation.outcome === 'ok';
  const { isAnswer, isWrite } = run.outageRule;
  if (group.needs === 'response' || (group.needs === 'answer' && isAnswer(operation))) return true;
  if (isWrite(operation) && !isAnswer(operation)) return false;
  // Some operations are rightly always rejected, such as a read of a key that nobody writes.
  return run.observers.history.findLast((each) => each.outcome === 'ok' && includes(run, group, each)) === undefined;
}

/** A success from before this time does not show that anything works again. */
export function endOfFaults({ episodes }: ExtraTime): Microseconds {
  return episodes.reduce((last, { startUs, endUs }) => Math.max(last, endUs ?? startUs), 0);
}

/** Lists the groups that the run has not shown to work at its end, the widest first, and those beyond the limit. */
export function openGroups(
  run: ExtraTime,
  isOnlyReads: boolean,
): Record<'open' | 'omitted', readonly OperationGroup[]> {
  const groups = groupsOf(run, isOnlyReads);
  const faultsEndUs = endOfFaults(run);
  const isOutdated = ({ latest, key }: OperationGroup) =>
    latest.invokedUs < (key === undefined ? run.scenario.run.forUs : faultsEndUs);
  const untried = run.canRetry ? groups.filter(isOutdated) : [];
  const chosen = untried.slice(0, MOST_UNTRIED);
  const hasSucceeded = (group: OperationGroup) => isSuccess(run, group, group.latest);
  return {
    open: groups.filter((group) => chosen.includes(group) || !hasSucceeded(group)),
    omitted: untried.slice(MOST_UNTRIED).filter(hasSucceeded),
  };
}

function groupsOf(run: ExtraTime, isOnlyReads: boolean): readonly OperationGroup[] {
  const { scenario, observers, simulation } = run;
  const { isWrite } = run.outageRule;
  const isChecked = (operation: ClientOperation) => !(isOnlyReads && isWrite(operation));
  const recent = observers.history.latestOperations.filter(isChecked);
  // The latest transactions may all be reads.
  const lastUpdate = isOnlyReads || recent.some(isWrite) ? undefined : observers.history.findLast(isWrite);
  const updates = lastUpdate === undefined ? recent.filter(isWrite) : [lastUpdate];
  const types = typesOf(recent);
  const byType = latestOfEach(recent, ({ f }) => f).map((latest): OperationGroup => {
    const { f } = latest;
    return { name: `'${f}' operations`, types: [f], needs: 'answer', latest, waiver: { operations: [f] } };
  });
  const byKey = latestOfEach(recent, ({ f, key }) => `${f} ${key}`).map((latest): OperationGroup => {
    const { f, key } = latest;
    return { name: `'${f}' operations on ${key}`, types: [f], key, needs: 'answer', latest, waiver: { keys: [key] } };
  });
  const ofClient = (latest: ClientOperation, thread?: string): OperationGroup => {
    const { client } = latest;
    const node = simulation.nameOf(client);
    const owner = thread === undefined ? node : `process ${thread} on ${node}`;
    const waiver = { clients: [node] };
    return { name: `the operations of ${owner}`, owner, types, client, thread, needs: 'response', latest, waiver };
  };
  const byClient = latestOfEach(recent, ({ client }) => client).map((latest) => ofClient(latest));
  const reported = scenario.clients.from === undefined ? [] : observers.history.operations.reverse().filter(isChecked);
  const byThread = latestOfEach(reported, (each) => `${each.client} ${threadOf(run, each)}`).map((latest) =>
    ofClient(latest, threadOf(run, latest)),
  );
  const served = observers.remaining.clients;
  // That check shows whether the data model allows each rejection, as when a lock is still held.
  const checksRejections =
    !scenario.clients.workload?.model.mayAbort &&
    observers.checker.properties.some(({ name }) => name === linearizable.name);
  return [
    ...asOneGroup('operations', 'all', isOnlyReads ? [] : recent, 'response'),
    ...asOneGroup('updates', 'updates', updates, 'response'),
    ...byType,
    ...[...byClient, ...byThread].filter(({ client }) => served.includes(client!)),
    ...byKey.filter(({ key }) => key !== ''),
    ...asOneGroup('updates', 'updates', checksRejections ? [] : updates, 'success'),
  ];
}

export function typesOf(operations: readonly ClientOperation[]): readonly string[] {
  return [...new Set(operations.map(({ f }) => f))];
}

function latestOfEach<Key>(
  recent: readonly ClientOperation[],
  keyOf: (operation: ClientOperation) => Key,
): readonly ClientOperation[] {
  return [...Map.groupBy(recent, keyOf).values()].map(([latest]) => latest!);
}

function asOneGroup(
  name: string,
  word: 'all' | 'updates',
  recent: readonly ClientOperation[],
  needs: OperationGroup['needs'],
): readonly OperationGroup[] {
  return recent.slice(0, 1).map((latest) => ({
    name,
    types: typesOf(recent),
    isOfUpdates: word === 'updates',
    needs,
    latest,
    waiver: { classes: [word] },
  }));
}
