import type { Losses } from '../../../core/metrics/measured-protocol.ts';
import { canonicalText, isArray } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import type { Observations } from '../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import { compareUpdates } from './objects/object-type.ts';
import { type LoggedUpdate, UpdateLog } from './update-log.ts';
import { joined, type Vector } from './vectors.ts';

/**
 * Counts the acknowledged updates that are not reflected in any live replica. Lost updates include missing increments,
 * items that disappeared without being removed, writes that were dropped before any writer saw them, and writes that
 * were discarded in favour of an earlier write.
 */
export class LostUpdates extends UpdateLog implements Losses {
  private readonly live: World;
  /** When each command was invoked. */
  private readonly invoked = new Map<string, Microseconds>();

  constructor(world: World) {
    super(world);
    this.live = world;
  }

  onInvoke(_client: NodeId, { process, sequence }: Observations['invoke']): void {
    this.invoked.set(`${process} ${sequence}`, this.live.now());
  }

  countLost(commands: readonly { readonly process: number; readonly sequence: number }[]): number {
    const done = new Set(commands.map(({ process, sequence }) => `${process} ${sequence}`));
    const byKey = Map.groupBy(this.updates.flat(), ({ key }) => key);
    let lost = 0;
    for (const [key, updates] of byKey) {
      const isDone = ({ session, sequence }: LoggedUpdate) => done.has(`${session} ${sequence}`);
      lost += lostOf(updates, isDone, this.shownUnder(key), this.invoked);
    }
    return lost;
  }

  private shownUnder(key: string): readonly Shown[] {
    const up = this.live.servers.filter((node) => !this.live.isDown(node));
    return up.flatMap((node) => {
      const status = this.live.statusOf(node) ?? {};
      const value = status[key || 'value'] as Json | undefined;
      return value === undefined ? [] : [{ value, vector: status.vector as Vector }];
    });
  }
}

/** A live replica's value for a key, and its version vector. */
interface Shown {
  readonly value: Json;
  readonly vector: Vector;
}

type Invocations = ReadonlyMap<string, Microseconds>;
type IsDone = (update: LoggedUpdate) => boolean;

function lostOf(
  updates: readonly LoggedUpdate[],
  isDone: IsDone,
  shown: readonly Shown[],
  invoked: Invocations,
): number {
  const { f } = updates[0]!.operation;
  if (f === 'increment') return lostIncrements(updates, isDone, shown);
  const values = shown.map(({ value }) => value);
  if (f === 'write') return lostWrites(updates, isDone, values, invoked);
  return lostItems(updates, isDone, values);
}

/**
 * Counts lost increments as the sum of two amounts. The first is the total of the increments that no replica has
 * received. The second is the smallest shortfall of any replica, where the shortfall is the total that the replica has
 * received minus its value. Recent updates may still be in flight, so no replica is required to have all of them.
 */
function lostIncrements(updates: readonly LoggedUpdate[], isDone: IsDone, shown: readonly Shown[]): number {
  const isHeard = ({ vector }: Shown, { node, number }: LoggedUpdate) => number <= vector[node]!;
  const heard = amountsOf(updates.filter((update) => shown.some((replica) => isHeard(replica, update))));
  const unheard = [...amountsOf(updates.filter(isDone))].filter(([command]) => !heard.has(command));
  const forgotten = unheard.reduce((sum, [, amount]) => sum + Math.abs(amount), 0);
  // Unacknowledged increments may or may not have been applied, so assume the lowest possible total.
  const sure = updates.filter((update) => isDone(update) || ((update.operation.value ?? 1) as number) < 0);
  const missing = shown.map((replica) => {
    const amounts = amountsOf(sure.filter((update) => isHeard(replica, update)));
    return [...amounts.values()].reduce((sum, amount) => sum + amount, 0) - (replica.value as number);
  });
  return forgotten + (missing.length === 0 ? 0 : Math.max(0, Math.min(...missing)));
}

/** Returns the increment amount of each command. A command that several replicas accepted is counted once. */
function amountsOf(updates: readonly LoggedUpdate[]): ReadonlyMap<string, number> {
  return new Map(
    updates.map(({ session, sequence, operation }) => [`${session} ${sequence}`, (operation.value ?? 1) as number]),
  );
}

function lostItems(updates: readonly LoggedUpdate[], isDone: IsDone, values: readonly Json[]): number {
  const shown = new Set(values.flatMap((items) => items as readonly Json[]).map(canonicalText));
  for (const { operation } of updates) if (operation.f === 'remove') shown.add(canonicalText(operation.value as Json));
  const added = updates.filter((update) => update.operation.f === 'add' && isDone(update));
  const lost = added.map(({ operation }) => canonicalText(operation.value as Json)).filter((item) => !shown.has(item));
  return new Set(lost).size;
}

function lostWrites(
  updates: readonly LoggedUpdate[],
  isDone: IsDone,
  values: readonly Json[],
  invoked: Invocations,
): number {
  const shown = new Set(values.flatMap((value) => (isArray(value) ? value : [value])).map(canonicalText));
  const seen = updates.reduce<Vector>((all, { past }) => (all.length === 0 ? past : joined(all, past)), []);
  // Siblings are returned as a list, so no write is discarded.
  const discarded = values.some(isArray) ? new Set() : discardedOf(updates, invoked);
  const isKept = (update: LoggedUpdate) =>
    shown.has(canonicalText(update.operation.value as Json)) ||
    (update.number <= seen[update.node]! && !discarded.has(update));
  const kept = new Set(updates.filter(isKept).map(commandOf));
  return [...new Set(updates.filter(isDone).map(commandOf))].filter((command) => !kept.has(command)).length;
}

/**
 * Returns the writes that last-writer-wins discards in favour of an earlier write. A write is earlier if it was
 * accepted before the discarded write was invoked. A write that loses to a concurrent or later write is simply
 * overwritten and is not included.
 */
function discardedOf(updates: readonly LoggedUpdate[], invoked: Invocations): ReadonlySet<LoggedUpdate> {
  const invokedUs = (update: LoggedUpdate) => invoked.get(commandOf(update)) ?? update.atUs;
  const taken = updates.toSorted((a, b) => a.atUs - b.atUs);
  const discarded = new Set<LoggedUpdate>();
  let winner: LoggedUpdate | undefined;
  let next = 0;
  for (const [index, update] of [...updates.entries()].sort(([, a], [, b]) => invokedUs(a) - invokedUs(b))) {
    for (; next < taken.length && taken[next]!.atUs < invokedUs(update); next += 1) {
      if (winner === undefined || compareUpdates(taken[next]!, winner) > 0) winner = taken[next]!;
    }
    if (winner === undefined || compareUpdates(winner, update) < 0) continue;
    // `updates` lists each node's writes in order. The node may have overwritten this write itself before it received
    // the winning write.
    const successor = updates[index + 1];
    const isOverwritten = successor?.node === update.node && successor.past[winner.node]! < winner.number;
    if (!isOverwritten) discarded.add(update);
  }
  return discarded;
}

function commandOf({ session, sequence }: LoggedUpdate): string {
  return `${session} ${sequence}`;
}
