import { EPOCH, LONG_TIME, type ObjectStates, type Saved } from '../../../core/models/object-states.ts';
import type { Core } from '../../../core/sim/core.ts';
import type { StoredHandle } from '../../../core/sim/disk/journal.ts';
import { Timer } from '../../../core/sim/events/event.ts';
import { Fifo } from '../../../core/sim/events/fifo.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { HeldMessage, type Machine } from '../../../core/sim/process/machine.ts';
import { timerKey } from '../../../core/sim/time/timers.ts';
import type { Action } from '../search/action.ts';
import type { LocalState } from './local-state.ts';
import { SteppedClock } from './stepped-clock.ts';

/** Saves and restores the states of nodes, and gives equal states the same id. */
export class NodeStates {
  readonly all: LocalState[] = [];
  viewOf: (machine: Machine) => LocalState['view'] = () => undefined;
  /** The clock of each node. */
  readonly clocks: readonly SteppedClock[];
  private readonly core: Core;
  private readonly objects: ObjectStates;
  private readonly expiryOf: (node: NodeId, timer: Timer) => Action;
  private readonly byName = new Map<string, LocalState>();
  /** Cached results of `rested`, by state id. */
  private readonly restedBy: number[] = [];
  /** The state that each node is currently in; null if unknown. */
  private readonly loaded: (LocalState | null)[];

  /** @param expiryOf returns the action that fires a timer */
  constructor(core: Core, objects: ObjectStates, expiryOf: (node: NodeId, timer: Timer) => Action) {
    this.core = core;
    this.objects = objects;
    this.expiryOf = expiryOf;
    this.clocks = core.machines.map(() => new SteppedClock(EPOCH));
    this.loaded = core.machines.map(() => null);
    for (const machine of core.machines) {
      const { disk, plan } = machine;
      machine.clock = this.clocks[machine.id]!;
      objects.keep(disk, 'own disk');
      objects.keep(disk.journal, 'journal');
      for (const hook of [disk.journal.strict, disk.journal.freeze]) if (hook !== null) objects.keep(hook, 'freeze');
      if (typeof plan.options === 'object' && plan.options !== null) objects.keep(plan.options, 'options');
    }
  }

  /** Restores a node to a saved state. */
  enter(local: LocalState): void {
    const { node, process, host, fields, files, timers, isUp } = local;
    if (this.loaded[node] === local) return;
    this.loaded[node] = local;
    const machine = this.core.machines[node]!;
    const held = { outbox: [] as readonly HeldMessage[] };
    this.objects.restore(process === null ? [held] : [held, process], fields);
    this.restoreFiles(machine, files);
    if (machine.process !== process) machine.handlers = [];
    machine.process = process;
    machine.host = host;
    machine.role = local.role;
    machine.epoch = local.epoch;
    machine.incarnation = 1;
    machine.downHolds = isUp ? 0 : 1;
    machine.timers = [];
    machine.timersAbout = null;
    for (const { name, about } of timers) setTimer(machine, name, about);
    machine.outbox = new Fifo();
    for (const { to, message, barrier } of held.outbox) machine.outbox.push(new HeldMessage(to, message, barrier));
  }

  private restoreFiles({ disk }: Machine, saved: Saved): void {
    this.objects.restore([disk.journal, ...disk.files], saved);
    // Reset the files that were created after the snapshot was taken.
    for (const file of disk.files.slice(saved.length - 1)) file.replace(undefined);
  }

  /** Returns the node's current state, and saves a snapshot if that state has not been seen before. */
  save(machine: Machine): LocalState {
    const { objects } = this;
    const { id, disk, process, host, role, epoch } = machine;
    const isUp = process !== null;
    if (isUp && !objects.isKept(process)) this.keepProcess(machine);
    for (const file of disk.files) if (!objects.isKept(file)) objects.keep(file, `file ${file.name}`);
    const counted = disk.journal.rebase();
    const outbox = itemsOf(machine.outbox).map(({ to, message, barrier }) => ({
      to,
      message,
      barrier: barrier - counted,
    }));
    const timers = timersOf(machine).map((timer) => this.expiryOf(id, timer));
    timers.sort((a, b) => a.id - b.id);
    const held = { outbox };
    const roots = isUp ? [held, process] : [held];
    const files: readonly (object | StoredHandle)[] = [disk.journal, ...disk.files];
    const set = timers.map((timer) => timer.id).join();
    const written = objects.nameOf(files);
    const name = `${id} ${isUp} ${role} ${epoch} ${set} ${written}${objects.nameAt(this.clocks[id]!.time, roots)}`;
    let local = this.byName.get(name);
    if (local === undefined) {
      local = {
        ...{ id: this.all.length, node: id, isUp, role, epoch, timers, process, host },
        isSyncing: disk.journal.isSyncing,
        fields: objects.save(roots),
        files: objects.save(files),
        view: this.viewOf(machine),
      };
      this.all.push(local);
      this.byName.set(name, local);
    }
    return local;
  }

  /** Ensures that all snapshots refer to the same process and host objects instead of copying them. */
  private keepProcess({ process, host }: Machine): void {
    this.objects.keep(process!, 'process');
    this.objects.keep(host!, 'host');
    this.objects.keep(host!.disk, 'own disk');
    this.objects.keep(host!.options as object, 'options');
    const { peers } = process as unknown as { readonly peers?: object };
    if (peers !== undefined) this.objects.keep(peers, 'peers');
  }

  /** Returns the state of a server after a long idle period. */
  rested(local: number): number {
    const known = this.restedBy[local];
    if (known !== undefined) return known;
    const before = this.all[local]!;
    const { node, isUp } = before;
    let after = local;
    if (isUp) {
      this.enter(before);
      this.loaded[node] = null;
      this.clocks[node]!.time = EPOCH + LONG_TIME;
      after = this.save(this.core.machines[node]!).id;
    }
    this.restedBy[local] = after;
    return after;
  }

  /**
   * Forces the next call to `enter` to restore the node's state. Call this method after a handler runs, and also after
   * reading a node's state, because a read may fill the node's caches.
   */
  leave(node: NodeId): void {
    this.loaded[node] = null;
  }
}

function itemsOf(outbox: Fifo<HeldMessage>): readonly HeldMessage[] {
  const items: HeldMessage[] = [];
  for (let item = outbox.first; item !== null; item = item.next) items.push(item);
  return items;
}

export function timersOf({ timers, timersAbout }: Machine): readonly Timer[] {
  return [...timers, ...(timersAbout?.values() ?? [])].filter(({ active }) => active);
}

function setTimer(machine: Machine, name: string, about: string | number | undefined): void {
  const timer = new Timer(name, about);
  timer.active = true;
  if (about === undefined) {
    machine.timers.push(timer);
  } else {
    machine.timersAbout ??= new Map();
    machine.timersAbout.set(timerKey(name, about), timer);
  }
}
