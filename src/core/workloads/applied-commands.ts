import { Column } from '../models/column.ts';
import { eachOf } from '../sim/each-of.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import type { World } from '../sim/world.ts';
import { commandId } from './history.ts';

/**
 * The maximum distance between a command's position in the order of responses and its position in the log. If the
 * distance is larger, the search falls back to building a set of all commands.
 */
const OUT_OF_PLACE = 16;

/** The sentinel for a missing command. */
const NONE = -1;

/** The commands that one state machine has applied, by index: the first `length` entries of `commands`. */
interface Sequence {
  commands: Column<Float64Array>;
  length: number;
}

/**
 * A checker of applied commands. The checker is not called when a replica applies the same command that another replica
 * has already applied at that index.
 */
export interface ApplyChecker {
  /**
   * This method is called the first time that a command is applied at an index. Once replicas have diverged, the method
   * is called for every applied command.
   */
  checkApply(node: NodeId, observation: Observations['apply']): void;
  /** This method is called the first time that `checkApply` is skipped. */
  noteRepetition?(): void;
}

/**
 * The commands that each replica has applied, in order. Replicas share one list for as long as they agree. Applying a
 * command that another replica has already applied then costs one comparison, regardless of the number of checkers.
 */
export class AppliedCommands implements Listener {
  /** True if any server reports the commands that it applies. */
  hasApplications = false;
  /** The first command applied at each index, encoded by `commandId`. */
  readonly order = new Column(Float64Array);
  private readonly world: World;
  private readonly checkers: ApplyChecker[] = [];
  /**
   * The log indexes at which a replica detected a duplicate command. Other replicas may not have detected the
   * duplicate.
   */
  private readonly retries = new Set<number>();
  /** Whether replicas have diverged, or a command took effect at two indexes. */
  private isDisputed = false;
  private hasRepetition = false;
  private readonly applied: Sequence[];
  /** The commands that each replica had applied when it last crashed. */
  private readonly beforeCrash: Sequence[];

  constructor(world: World) {
    this.world = world;
    this.applied = eachOf(world.servers, () => ({ commands: this.order, length: 0 }));
    this.beforeCrash = eachOf(world.servers, () => ({ commands: this.order, length: 0 }));
  }

  /** Returns the instance that is shared within a simulation run. */
  static sharedBy(run: { shared<T extends Listener>(name: string, create: (world: World) => T): T }): AppliedCommands {
    return run.shared('applied commands', (world) => new AppliedCommands(world));
  }

  /** Registers a checker. */
  tell(checker: ApplyChecker): void {
    this.checkers.push(checker);
  }

  onApply(node: NodeId, observation: Observations['apply']): void {
    const { index, session, sequence, duplicate } = observation;
    const command = commandId(session, sequence);
    const applied = this.applied[node]!;
    const isKnown = index < this.order.length && this.order.at(index) === command;
    if (isKnown && !duplicate && !this.isDisputed && (this.retries.size === 0 || !this.retries.has(index))) {
      if (index >= applied.length) applied.length = index + 1;
      if (!this.hasRepetition) this.noteRepetition();
    } else {
      this.applyNew(node, observation, command);
    }
  }

  private noteRepetition(): void {
    this.hasRepetition = true;
    for (const checker of this.checkers) checker.noteRepetition?.();
  }

  private applyNew(node: NodeId, observation: Observations['apply'], command: number): void {
    const { index, duplicate } = observation;
    if (duplicate) this.retries.add(index);
    // Record only the commands that have a session and sequence number. An entry that is known only by its content
    // cannot be matched with a client's operation.
    if (observation.command === undefined) this.note(this.applied[node]!, index, command);
    for (const checker of this.checkers) checker.checkApply(node, observation);
  }

  private note(applied: Sequence, index: number, command: number): void {
    this.hasApplications = true;
    if (index >= applied.commands.length || applied.commands.at(index) !== command) {
      if (index < applied.commands.length) {
        this.isDisputed = true;
        applied.commands = firstOf(applied);
      }
      while (applied.commands.length <= index) applied.commands.push(NONE);
      applied.commands.set(index, command);
    }
    if (index >= applied.length) applied.length = index + 1;
  }

  /**
   * Disables the fast path. A checker calls this if it must see every later applied command to determine at which index
   * a command took effect.
   */
  dispute(): void {
    this.isDisputed = true;
  }

  /**
   * Handles a restore from a snapshot, which contains the commands that its source had applied. The source is either
   * another replica, which may have crashed since, or this replica before a crash.
   */
  onRestore(node: NodeId, { index }: Observations['restore']): void {
    const source = [...this.applied, this.beforeCrash[node]!, ...this.beforeCrash].find(({ length }) => length > index);
    if (source !== undefined) this.applied[node] = { commands: source.commands, length: index + 1 };
  }

  /** An in-memory state machine restarts empty, and usually reapplies the same commands. */
  onCrash(node: NodeId): void {
    const applied = this.applied[node];
    if (applied === undefined) return;
    this.beforeCrash[node] = applied;
    this.applied[node] = { commands: applied.commands, length: 0 };
  }

  /** Whether a running member has applied less than before its last crash. */
  get mayBeReplaying(): boolean {
    const isBehind = (node: NodeId) => this.applied[node]!.length < this.beforeCrash[node]!.length;
    return this.world.members.some((node) => !this.world.isDown(node) && isBehind(node));
  }

  /**
   * Returns the commands that no live member holds. Acknowledgements arrive nearly in log order, so the search for each
   * command starts near the position of the previous command. A set of all commands is built only if that search fails.
   */
  lostAmong<Command extends { readonly process: number; readonly sequence: number }>(
    commands: readonly Command[],
    { leader = null, storedBy = () => [] }: Survivors = {},
  ): readonly Command[] {
    const nodes = this.world.members.filter((node) => !this.world.isDown(node));
    const authority = leader === null ? undefined : this.applied[leader];
    const live = nodes.map((node) =>
      this.isDisputed ? agreeing(this.applied[node]!, authority) : this.applied[node]!,
    );
    let held: Set<number> | null = null;
    let place = 0;
    const lost: Command[] = [];
    for (const each of commands) {
      const command = commandId(each.process, each.sequence);
      if (held === null) {
        const next = indexIn(live[0], command, Math.max(0, place - OUT_OF_PLACE));
        if (next >= 0) {
          place = next;
          continue;
        }
        held = heldByAny(live);
        // Ignore the stored log entries at indexes that a live replica has already applied, because a conflicting entry
        // at such an index will be overwritten.
        const unapplied = Math.max(0, ...live.map(({ length }) => length));
        for (const node of nodes) for (const entry of storedBy(node, unapplied)) addCommandsIn(entry, held);
      }
      if (!held.has(command)) lost.push(each);
    }
    return lost;
  }
}

/**
 * The facts about the cluster that determine, together with the applied commands, whether a write can still be read.
 */
export interface Survivors {
  /**
   * The current leader. Commands that conflict with the leader's sequence, such as those of a deposed primary, count as
   * lost.
   */
  readonly leader?: NodeId | null;
  /**
   * Returns the log entries on a node's disk, starting at an index. A node that has restarted or lacks a quorum may not
   * have applied these entries yet.
   */
  readonly storedBy?: (node: NodeId, fromIndex: number) => Iterable<unknown>;
}

/** Returns the longest prefix of a sequence that does not conflict with the leader's sequence. */
function agreeing(applied: Sequence, leader: Sequence | undefined): Sequence {
  if (leader === undefined || leader.commands === applied.commands) return applied;
  for (let index = 0; index < Math.min(applied.length, leader.length); index += 1) {
    const [own, other] = [applied.commands.at(index), leader.commands.at(index)];
    if (own !== other && own !== NONE && other !== NONE) return { commands: applied.commands, length: index };
  }
  return applied;
}

/**
 * Each protocol wraps a client's request in its own log entry type, so this function recognises a request by its
 * fields.
 */
function addCommandsIn(entry: unknown, held: Set<number>): void {
  if (typeof entry !== 'object' || entry === null) return;
  const { session, sequence } = entry as { readonly session?: unknown; readonly sequence?: unknown };
  if (typeof session === 'number' && typeof sequence === 'number') held.add(commandId(session, sequence));
  else for (const part of Object.values(entry)) addCommandsIn(part, held);
}

function firstOf({ commands, length }: Sequence): Column<Float64Array> {
  const first = new Column(Float64Array);
  for (let index = 0; index < length; index += 1) first.push(commands.at(index));
  return first;
}

/** The index of a command at or after `from`; -1 if it is absent. */
function indexIn(sequence: Sequence | undefined, command: number, from: number): number {
  if (sequence === undefined) return -1;
  const { commands, length } = sequence;
  for (let index = from; index < length; index += 1) if (commands.at(index) === command) return index;
  return -1;
}

function heldByAny(live: readonly Sequence[]): Set<number> {
  const held = new Set<number>();
  const seen = new Map<Column<Float64Array>, number>();
  for (const { commands, length } of live) {
    for (let index = seen.get(commands) ?? 0; index < length; index += 1) held.add(commands.at(index));
    seen.set(commands, Math.max(seen.get(commands) ?? 0, length));
  }
  return held;
}
