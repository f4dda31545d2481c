import type { Core } from '../core.ts';
import type { DiskDamage } from '../disk/disk-health.ts';
import type { UndoneChange } from '../disk/file-store.ts';
import { ReservedSyncs } from '../disk/reserved-syncs.ts';
import { Fifo } from '../events/fifo.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import type { MessageType } from '../network/message-types.ts';
import type { Handler } from '../node.ts';
import type { Distribution } from '../random/distribution.ts';
import { drawIndex } from '../random/random.ts';
import { programOf } from './deployed-version.ts';
import type { Machine } from './machine.ts';
import type { ProcessHost } from './process-host.ts';

/** What the executor needs from the components that are built on it. */
export interface ExecutorHooks {
  /** Creates the host for a node's next process. */
  createHost(machine: Machine): ProcessHost;
  /** Fires the faults that have waited for a handler to return. */
  fireDeferred(): void;
  /** Answers a message with a connection reset. */
  sendReset(from: Machine, to: NodeId, refused: Message): void;
  /** Resets the connections of a process that has ended. */
  closeConnections(machine: Machine): void;
}

/**
 * Starts processes and runs their handlers. If a handler makes a forced write, the executor starts a disk sync
 * afterward.
 */
export class Executor {
  private readonly core: Core;
  private readonly hooks: ExecutorHooks;
  syncDuration: Distribution;

  constructor(core: Core, hooks: ExecutorHooks, syncDuration: Distribution) {
    this.core = core;
    this.hooks = hooks;
    this.syncDuration = syncDuration;
  }

  /** Starts a new incarnation of a node on its existing disk. */
  boot(machine: Machine): void {
    const damages = machine.disk.findDamage();
    if (damages.length > 0 && !this.survivesDamage(machine, damages)) return;
    machine.disk.forgetDamage();
    machine.disk.health.waivesExit = false;
    machine.disk.health.crashState = null;
    machine.disk.health.writesAtBoot = machine.disk.journal.written;
    if (machine.disk.journal.instant && machine.disk.health.isBroken) machine.disk.journal.keepBack();
    machine.incarnation += 1;
    machine.startedUs = this.core.time;
    machine.hasClosedPorts = false;
    machine.powerCuts = 0;
    const host = this.hooks.createHost(machine);
    const NodeClass = programOf(machine.plan, machine.versions);
    this.core.identify(machine.id, host.id);
    machine.host = host;
    this.core.active = host;
    host.isOpen = true;
    const process = new NodeClass(host);
    machine.process = process;
    machine.handlers = [];
    host.isOpen = false;
    this.core.active = null;
    if (machine.incarnation > 1) {
      this.core.report(machine.id, { kind: 'restart', incarnation: machine.incarnation });
    }
    // The restart, or a write in `onCorruption`, may trigger a fault that crashes the process.
    for (const damage of damages) if (machine.process === process) this.handle(machine, 'onCorruption', damage);
    if (machine.process === process) this.handle(machine, 'onStart');
  }

  /** Delivers a message to a node's handler. */
  receive(machine: Machine, type: MessageType, from: NodeId, message: Message): void {
    this.run(machine, machine.handlers[type.index] ?? this.findHandler(machine, type), type.handler, from, message);
  }

  /** Refuses a connection on behalf of a killed or stopped process, whose host is still up. */
  refuse(machine: Machine, from: NodeId, message: Message): void {
    this.hooks.sendReset(machine, from, message);
  }

  private findHandler(machine: Machine, type: MessageType): Handler {
    const handler = handlerOf(machine, machine.process!.onAnyMessage === undefined ? type.handler : 'onAnyMessage');
    machine.handlers[type.index] = handler;
    return handler;
  }

  /** Runs the named handler of a node. */
  handle(machine: Machine, method: string, argument?: unknown): void {
    this.run(machine, handlerOf(machine, method), method, argument);
  }

  /** Runs one handler to completion. */
  run(machine: Machine, handler: Handler, method: string, from?: unknown, message?: unknown): void {
    if (machine.hasExited) return;
    const { core } = this;
    const { process, host } = machine;
    core.active = host;
    host!.isOpen = true;
    const result = handler.call(process, from, message);
    host!.isOpen = false;
    core.active = null;
    if (result !== undefined) requireSynchronous(machine.name, method, handler, result);
    if (core.deferred.length > 0) this.hooks.fireDeferred();
    if (machine.doomed) this.kill(machine, machine.ending === 'exited');
    else if (machine.disk.journal.written !== machine.disk.journal.reported && machine.process === process)
      this.afterWrites(machine);
  }

  /**
   * Ends the process, discarding its timers, held messages, inbox and any sync in progress. Its unsynced writes are lost
   * too, unless an operating system outlives the process and keeps them.
   */
  kill(machine: Machine, exited = false): void {
    const interrupted = machine.host?.operationsInFlight ?? [];
    machine.disk.fileStore?.endProcess();
    machine.process?.onStop?.();
    machine.disk.health.recordsBeforeKill = undefined;
    machine.previousEnd = machine.ending;
    machine.ending = 'crash';
    if (machine.previousEnd === 'crash') machine.system = null;
    for (const timer of machine.timers) timer.active = false;
    machine.timers = [];
    for (const timer of machine.timersAbout?.values() ?? []) timer.active = false;
    machine.timersAbout = null;
    machine.work = null;
    machine.eventLoop = null;
    machine.shutdown = null;
    machine.hasExited = false;
    machine.process = null;
    machine.host = null;
    machine.doomed = false;
    if (machine.outbox.first !== null || machine.unsent.length > 0) this.core.tookEffect('unsent-messages-lost');
    machine.outbox = new Fifo();
    machine.unsent = [];
    machine.backlog = [];
    machine.missedSync = false;
    machine.role = machine.plan.role;
    machine.epoch = 0;
    machine.stalledSync = null;
    machine.slowSyncEnds = 0;
    machine.reservedSyncs = null;
    const losses = this.keepsWrites(machine) ? { lostWrites: 0 } : this.takeWrites(machine);
    const { previousEnd } = machine;
    machine.torn = false;
    if (machine.exchange !== null) this.exchangeDisk(machine, machine.exchange);
    for (const [process, sequence] of interrupted) this.core.report(machine.id, { kind: 'info', process, sequence });
    this.core.report(machine.id, {
      kind: 'crash',
      ...losses,
      ...this.takeInterruption(machine),
      ...(exited && { exited }),
      ...(previousEnd === 'killed' && { killed: true }),
      ...(previousEnd === 'stopped' && { stopped: true }),
    });
    if (machine.refusesConnections) this.hooks.closeConnections(machine);
    // Restart immediately if the fault ended while the handler was running.
    if (machine.downHolds === 0 && machine.pauseHolds === 0) this.boot(machine);
  }

  /** Whether the writes that are not yet durable outlive the process that has just ended. */
  private keepsWrites({ system, previousEnd, disk: { journal } }: Machine): boolean {
    if (system?.keepsWrites === true) return journal.outliveProcess();
    // What a lying disk has acknowledged stays in its cache for as long as it has power.
    return previousEnd === 'stopped' && journal.unsynced === 0 && journal.claimedWrites > 0;
  }

  /** Crashes a node whose process has already ended, but whose operating system or disk may still cache writes. */
  crashIdleSystem(machine: Machine): void {
    const hasClaimed = machine.system?.keepsWrites !== true && machine.disk.journal.claimedWrites > 0;
    // The replacement of a disk reports its own crash.
    const losesClaimed = hasClaimed && machine.exchange === null;
    if (machine.system === null && !losesClaimed) return;
    machine.system = null;
    machine.previousEnd = 'crash';
    const losses = this.takeWrites(machine);
    const interruption = this.takeInterruption(machine);
    if (losses.undone !== undefined || losesClaimed || interruption !== null)
      this.core.report(machine.id, { kind: 'crash', ...losses, ...interruption });
  }

  private takeInterruption({ disk }: Machine): { readonly interruptedSync: number } | null {
    const interruptedSync = disk.fileStore?.takeInterruptedSync?.();
    return interruptedSync === undefined ? null : { interruptedSync };
  }

  private exchangeDisk(machine: Machine, what: 'empty' | 'backup'): void {
    machine.exchange = null;
    const got = machine.disk.exchange(what);
    this.core.tookEffect(got === 'empty' ? 'disk-emptied' : 'backup-restored');
  }

  /** Discards the unsynced writes and returns how many were lost. A torn write preserves a random prefix of them. */
  private takeWrites(machine: Machine): { readonly lostWrites: number; readonly undone?: readonly UndoneChange[] } {
    const { disk, torn } = machine;
    const { unsynced, inFlight, claimedWrites } = disk.journal;
    const kept = torn ? drawIndex(machine.faultRandom, inFlight + 1) : 0;
    if (claimedWrites > 0) this.core.tookEffect('claimed-writes-lost');
    else if (kept > 0 && kept < unsynced) this.core.tookEffect('torn-write');
    const { fileStore } = disk;
    if (fileStore === null) return { lostWrites: disk.crash(kept) };
    const afterCrash = machine.previousEnd === 'crash' ? disk.watchesCrash?.() : undefined;
    const undone = machine.previousEnd === 'crash' ? fileStore.crash(kept, torn) : [];
    afterCrash?.();
    const before = fileStore.discardedRecords;
    const lostWrites = disk.crash(kept) - (fileStore.discardedRecords - before) + undone.length;
    return undone.length === 0 ? { lostWrites } : { lostWrites, undone };
  }

  /**
   * Reports a checksum mismatch. The node stays down unless it implements `onCorruption`, because it cannot know which
   * data it lost.
   */
  private survivesDamage(machine: Machine, damages: readonly DiskDamage[]): boolean {
    for (const damage of damages) this.core.report(machine.id, { kind: 'corruption', ...damage });
    return programOf(machine.plan, machine.versions).prototype.onCorruption !== undefined;
  }

  /** Handles a failed write or sync. The process exits and stays down until the disk faults end. */
  failDisk(machine: Machine): void {
    const { failing, full } = machine.disk.health;
    this.core.report(machine.id, { kind: 'disk-failure' });
    machine.diskHolds = failing + full;
    machine.downHolds += machine.diskHolds;
    this.kill(machine);
  }

  /** Starts a sync for new writes, or reports them as durable if the disk needs no sync. */
  afterWrites(machine: Machine): void {
    const { journal, health } = machine.disk;
    if (journal.instant) {
      if (journal.written !== journal.reported) this.afterInstantWrites(machine);
    } else if (journal.written !== journal.durable) {
      if (health.full > 0) this.failDisk(machine);
      else if (journal.needsSync) this.startSync(machine);
    }
  }

  private startSync(machine: Machine): void {
    const { synced, journal, health } = machine.disk;
    const reserved = machine.reservedSyncs?.takeNext();
    if (reserved != null && reserved.write < journal.forced) journal.startSyncUpTo(reserved.write, synced);
    else journal.startSync(synced);
    const duration = health.slowed(reserved?.healthyUs ?? this.drawSync(machine));
    machine.syncEnds = this.core.time + duration;
    machine.syncStopwatch.reset(this.core.time);
    if (health.slowFactors.length > 0) {
      machine.slowSyncEnds = machine.syncEnds;
      this.core.tookEffect('sync-slowed');
    }
    this.core.pushSync(duration, machine.id, machine.incarnation);
  }

  private drawSync(machine: Machine): Microseconds {
    return this.syncDuration.quantile(machine.diskRandom());
  }

  /**
   * Queues a sync of the writes so far, and returns when it is due to end. A process that blocks in each of its syncs
   * cannot share one with another.
   */
  reserveSync(machine: Machine): Microseconds {
    const { journal, health } = machine.disk;
    if (journal.instant) return this.core.time;
    const healthyUs = this.drawSync(machine);
    machine.reservedSyncs ??= new ReservedSyncs();
    machine.reservedSyncs.add(journal.written, healthyUs, health.slowed(healthyUs));
    return Math.max(this.core.time, journal.isSyncing ? machine.syncEnds : 0) + machine.reservedSyncs.totalUs;
  }

  private afterInstantWrites(machine: Machine): void {
    const { journal, health } = machine.disk;
    if (journal.unsynced > 0 && (health.full > 0 || health.failing > 0)) {
      this.failDisk(machine);
    } else if (journal.needsSync) {
      this.startSync(machine);
    } else if (journal.written > journal.reported) {
      const writes = journal.written - journal.reported;
      journal.reported = journal.written;
      this.core.feeds.onDurable(machine.id, writes, false);
    }
  }
}

/** @throws Error if the process has no such method */
export function handlerOf({ name, process }: Machine, method: string): Handler {
  const handler = (process as unknown as Record<string, Handler | undefined>)[method];
  if (handler === undefined) throw new Error(missingHandler(name, method));
  return handler;
}

function missingHandler(name: string, method: string): string {
  const what = method.endsWith('Timeout') ? 'timer that expired' : 'message that it received';
  return `${name} has no method ${method} to handle the ${what}`;
}

function requireSynchronous(name: string, method: string, handler: Handler, result: unknown): void {
  if (Object.prototype.toString.call(handler).endsWith('GeneratorFunction]')) {
    throw new Error(`${name}: ${method} is a generator, so its body never runs. Use setTimer to continue later.`);
  }
  if (typeof (result as { then?: unknown } | null)?.then !== 'function') return;
  throw new Error(`${name}: ${method} is async, but handlers must be synchronous. Use setTimer to continue later.`);
}
