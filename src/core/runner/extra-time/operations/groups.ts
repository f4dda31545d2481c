import { linearizable } from '../../../checkers/linearizable.ts';
import type { MayStop } from '../../../scenario/scenario.ts';
import type { NodeId } from '../../../sim/message.ts';
import type { ClientOperation } from '../../../workloads/history-recorder.ts';
import type { Extent } from '../../run-result.ts';
import type { ExtraTime } from '../extra-time.ts';

/** The operations that have one of some types, and that match the other fields that are set. */
export interface OperationFilter {
  readonly types: readonly string[];
  /** Set if only updates count, or only reads. Whether a transaction is an update depends on its steps. */
  readonly isOfUpdates?: boolean | undefined;
  readonly key?: string;
  /** An account or a list that a transaction updates. */
  readonly item?: string;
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

export function extentOf({ key, item, client, waiver }: OperationGroup): Extent {
  if (key !== undefined || item !== undefined) return 'key';
  if (client !== undefined) return 'client';
  return waiver.classes?.includes('all') ? 'everything' : 'type';
}

export function includes(run: ExtraTime, group: OperationFilter, operation: ClientOperation): boolean {
  const { types, isOfUpdates, key, item, client, thread } = group;
  return (
    types.includes(operation.f) &&
    (isOfUpdates === undefined || isOfUpdates === run.outageRule.isWrite(operation)) &&
    (item === undefined || itemsOf(run, operation).includes(item)) &&
    (key === undefined || key === operation.key) &&
    (client === undefined || client === operation.client) &&
    (thread === undefined || thread === threadOf(run, operation))
  );
}

function itemsOf({ scenario }: ExtraTime, { value }: ClientOperation): readonly string[] {
  return scenario.clients.workload!.updatedItems!(value);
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
    if (extentOf(group) !== 'key' && group.thread === undefined) wide.push(group);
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

/** Lists the groups that the run has not shown to work at its end, the widest first, and those beyond the limit. */
export function openGroups(
  run: ExtraTime,
  isOnlyReads: boolean,
): Record<'open' | 'omitted', readonly OperationGroup[]> {
  const groups = groupsOf(run, isOnlyReads);
  // A transaction that has succeeded has found no lock in its way, and a retired list is never updated again.
  const isOutdated = ({ latest, key, item }: OperationGroup) =>
    item === undefined && latest.invokedUs < (key === undefined ? run.scenario.run.forUs : run.faultsEndUs);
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
    ...(isOnlyReads ? [] : hiddenGroups(run, recent)),
    ...asOneGroup('updates', 'updates', checksRejections ? [] : updates, 'success'),
  ];
}

/**
 * The successes of other clients and on other items hide these. A permanent fault may rightly stop them, for example by
 * leaving locks behind, and only clients that can be told what to try can show that they have stopped.
 */
function hiddenGroups(run: ExtraTime, recent: readonly ClientOperation[]): readonly OperationGroup[] {
  const { scenario, simulation, episodes, observers, outageRule } = run;
  const { history, remaining } = observers;
  if (episodes.length === 0 || !run.canRetry || run.tolerance !== 'tolerated') return [];
  const kinds = Map.groupBy(recent, outageRule.isWrite);
  const ofClients = remaining.clients.flatMap((client) =>
    [...kinds].flatMap(([isOfUpdates, operations]): readonly OperationGroup[] => {
      const latest = history.findLast((each) => each.client === client && outageRule.isWrite(each) === isOfUpdates);
      // A group whose latest operation has succeeded after the faults needs no retry, however long ago that was.
      if (latest === undefined || (latest.outcome === 'ok' && latest.invokedUs >= run.faultsEndUs)) return [];
      const owner = simulation.nameOf(client);
      const name = `the ${isOfUpdates ? 'updates' : 'reads'} of ${owner}`;
      const waiver = { clients: [owner] };
      return [{ name, owner, types: typesOf(operations), isOfUpdates, client, needs: 'answer', latest, waiver }];
    }),
  );
  const { workload } = scenario.clients;
  const hasLocks = scenario.protocol.transactions !== undefined || workload?.model.mayAbort === true;
  if (!hasLocks || workload?.updatedItems === undefined) return ofClients;
  const ofItems = new Map<string, OperationGroup>();
  for (const latest of history.endedSince(episodes[0]!.startUs)) {
    for (const item of itemsOf(run, latest)) {
      if (ofItems.has(item)) continue;
      const { f } = latest;
      const waiver = { operations: [f] };
      ofItems.set(item, { name: `the updates of ${item}`, types: [f], item, needs: 'answer', latest, waiver });
    }
  }
  return [...ofClients, ...ofItems.values()];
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
    isOfUpdates: word === 'updates' || undefined,
    needs,
    latest,
    waiver: { classes: [word] },
  }));
}
