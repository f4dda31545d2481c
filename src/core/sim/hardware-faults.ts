import type { Core } from './core.ts';
import { type Corruption, type CrashState, endErrors, type FileFault } from './disk/disk-health.ts';
import type { Microseconds, NodeId } from './message.ts';
import type { Lifecycle } from './process/lifecycle.ts';
import type { TimerService } from './time/timer-service.ts';

/** The disk faults that last for a period of time. */
export type DiskTrouble = 'stall' | 'fail-sync' | 'lying-sync' | 'full';

/** Injects CPU, clock and disk faults. Overlapping faults are counted, so each can end independently. */
export class HardwareFaults {
  private readonly core: Core;
  private readonly lifecycle: Lifecycle;
  private readonly timers: TimerService;

  constructor(core: Core, lifecycle: Lifecycle, timers: TimerService) {
    this.core = core;
    this.lifecycle = lifecycle;
    this.timers = timers;
  }

  /** Shifts the node's wall clock once. */
  jumpClock(node: NodeId, by: Microseconds): void {
    if (by === 0) return;
    const machine = this.core.machines[node]!;
    machine.clock.offset += by;
    this.core.tookEffect('clock-jumped');
    if (machine.process?.watchesWallClock?.() === true) this.lifecycle.wake(machine);
  }

  /** Changes the node's clock rate by the fraction `by`. Drifts are cumulative. */
  driftClock(node: NodeId, by: number): void {
    const machine = this.core.machines[node]!;
    machine.clock.addDrift(this.core.time, by);
    this.timers.reschedule(machine);
    if (machine.timers.some(({ active }) => active)) this.core.tookEffect('clock-drifted');
  }

  /** Takes a backup of the node's disk. */
  backUp(node: NodeId): void {
    this.core.machines[node]!.disk.backUp();
  }

  /** Multiplies the duration of later syncs by `factor`, and makes them take at least `leastUs`. */
  slowDisk(node: NodeId, factor: number, leastUs = 0): void {
    const { slowFactors, leastSyncsUs } = this.core.machines[node]!.disk.health;
    slowFactors.push(factor);
    leastSyncsUs.push(leastUs);
  }

  endSlowDisk(node: NodeId, factor: number, leastUs = 0): void {
    const { slowFactors, leastSyncsUs } = this.core.machines[node]!.disk.health;
    leastSyncsUs.splice(leastSyncsUs.indexOf(leastUs), 1);
    slowFactors.splice(slowFactors.indexOf(factor), 1);
  }

  /** Multiplies the duration of the node's later jobs and disk syncs by `factor`. */
  slowNode(node: NodeId, factor: number): void {
    this.core.machines[node]!.slowFactors.push(factor);
    this.slowDisk(node, factor);
  }

  endSlowNode(node: NodeId, factor: number): void {
    const { slowFactors } = this.core.machines[node]!;
    slowFactors.splice(slowFactors.indexOf(factor), 1);
    this.endSlowDisk(node, factor);
  }

  startTrouble(node: NodeId, trouble: DiskTrouble): void {
    const machine = this.core.machines[node]!;
    const { health, journal } = machine.disk;
    machine.disk.fileStore?.beforeHealthChange?.();
    machine.disk.fileStore?.writeBack();
    // If a disk failure has already stopped the node, this fault also keeps it down.
    if (machine.diskHolds > 0 && (trouble === 'fail-sync' || trouble === 'full')) {
      machine.diskHolds += 1;
      machine.downHolds += 1;
    }
    if (trouble === 'stall') this.startStall(node);
    if (trouble === 'fail-sync') health.failing += 1;
    if (trouble === 'full') health.full += 1;
    if (trouble === 'lying-sync') journal.changeLies(1);
    if (journal.instant && health.isBroken) journal.keepBack();
  }

  endTrouble(node: NodeId, trouble: DiskTrouble): void {
    const machine = this.core.machines[node]!;
    const { health, journal } = machine.disk;
    machine.disk.fileStore?.beforeHealthChange?.();
    if (trouble === 'lying-sync') journal.changeLies(-1);
    if (trouble === 'stall') this.endStall(node);
    if (trouble === 'fail-sync') health.failing -= 1;
    if (trouble === 'full') health.full -= 1;
    if (trouble !== 'fail-sync' && trouble !== 'full') return;
    if (!health.isBroken) journal.stopKeepingBack();
    if (machine.diskHolds === 0) return;
    machine.diskHolds -= 1;
    this.lifecycle.release(node);
  }

  private startStall(node: NodeId): void {
    const machine = this.core.machines[node]!;
    machine.disk.health.stalls += 1;
    machine.syncStopwatch.pause(this.core.time);
  }

  private endStall(node: NodeId): void {
    const machine = this.core.machines[node]!;
    machine.disk.health.stalls -= 1;
    if (machine.disk.health.stalls > 0) return;
    machine.syncStopwatch.resume(this.core.time);
    if (machine.stalledSync === null) return;
    machine.stalledSync.time = this.core.time;
    this.core.push(machine.stalledSync);
    machine.stalledSync = null;
  }

  /** Makes operations on a program's files fail. */
  startErrors(node: NodeId, fault: FileFault): void {
    const { disk } = this.core.machines[node]!;
    disk.fileStore?.writeBack();
    disk.health.errors.push(fault);
  }

  endErrors(node: NodeId, id: number): void {
    endErrors(this.core.machines[node]!.disk.health, id);
  }

  /**
   * Decides what the next crash leaves of a program's files. With null, the seed decides.
   *
   * @param recordsBeforeTrigger how many records of the disk's journal precede the crash's trigger, or null if it has none
   */
  chooseCrashState(node: NodeId, state: CrashState | null, recordsBeforeTrigger: number | null = null): void {
    const { disk, system } = this.core.machines[node]!;
    if (system === null) return;
    disk.health.crashState = state;
    disk.health.recordsBeforeTrigger = recordsBeforeTrigger ?? 0;
  }

  /** @internal Lets the kill that follows interrupt a blocking sync. See `chooseCrashState` for the parameter. */
  prepareKill(node: NodeId, recordsBeforeTrigger: number | null): void {
    const { disk, process } = this.core.machines[node]!;
    if (process !== null) disk.health.recordsBeforeKill = recordsBeforeTrigger ?? 0;
  }

  /** @internal How many records the journal of a program's disk has. */
  recordsOf(node: NodeId): number {
    const { disk, system } = this.core.machines[node]!;
    return system === null ? 0 : disk.journal.written;
  }

  /**
   * Corrupts a durable record or a program's file. Returns false if the disk has no suitable one.
   *
   * @param path a pattern that selects among a program's files
   */
  flipBits(node: NodeId, how: Corruption, path?: string): boolean {
    const machine = this.core.machines[node]!;
    // Files have no checksums of their own, so the program reads the damaged data and must detect it itself.
    const damage = machine.disk.fileStore?.corrupt(how, machine.faultRandom, path) ?? null;
    if (damage !== null) this.core.report(node, { kind: 'corruption', ...damage });
    if (damage !== null || how === 'truncate' || path !== undefined) return damage !== null;
    return machine.disk.flipBits(how, machine.faultRandom) !== null;
  }
}
