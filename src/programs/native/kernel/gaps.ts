/**
 * Records what a program has asked for and the simulator has refused, so that the program is never blamed for it.
 *
 * A refusal is *open* until the process shows that it can do without: it sends data over the network, or exits with
 * code 0. A run cannot fail while a refusal is open. A refusal does not open if the same command went on to serve
 * after it, before the node restarted.
 */
import type { Process } from './tasks.ts';

const MISSING_PATHS_KEPT = 5;

/**
 * For each command line and refusal, the number of times that a process met the refusal and still went on to serve. The
 * number matters because a program may do without something when it starts, and need it later.
 */
export type Survived = Map<string, number>;

interface Refusal {
  readonly what: string;
  readonly isProbe: boolean;
  /** The number of times that the process has met the refusal. */
  readonly count: number;
  isOpen: boolean;
}

export class Gaps {
  /** The refusals that deserve a warning even if the program goes on. */
  readonly unusual = new Set<string>();
  /** The paths that programs have most recently failed to find. */
  missingPaths: readonly string[] = [];
  private readonly byProcess = new Map<Process, Map<string, Refusal>>();
  /** The refusals that were open when a process failed. */
  private readonly fatal = new Set<string>();
  private readonly survived: Survived;
  private readonly survivedEarlier: ReadonlyMap<string, number>;

  /** @param survived shared by all incarnations of the node */
  constructor(survived: Survived) {
    this.survived = survived;
    this.survivedEarlier = new Map(survived);
  }

  /** Records a refusal, and returns the result for the call. */
  refuse(process: Process, what: string, result: number): number {
    this.unusual.add(what);
    return this.add(process, what, false, result);
  }

  /**
   * Records a refusal of something that many programs try and can do without, such as io_uring. It gives no warning,
   * and it is already closed when the process turns to its sockets.
   */
  refuseProbe(process: Process, what: string, result: number): number {
    return this.add(process, what, true, result);
  }

  /** Records a refusal that stays open, because the program cannot notice it or cannot be expected to handle it. */
  refuseForGood(what: string): void {
    this.unusual.add(what);
    this.fatal.add(what);
  }

  private add(process: Process, what: string, isProbe: boolean, result: number): number {
    const refusals = this.byProcess.get(process) ?? new Map<string, Refusal>();
    const key = JSON.stringify([what, process.executable?.path, process.args]);
    const count = (refusals.get(key)?.count ?? 0) + 1;
    refusals.set(key, { what, isProbe, count, isOpen: count > (this.survivedEarlier.get(key) ?? 0) });
    this.byProcess.set(process, refusals);
    return result;
  }

  misses(path: string): void {
    if (!this.missingPaths.includes(path)) this.missingPaths = [...this.missingPaths, path].slice(-MISSING_PATHS_KEPT);
  }

  /** The process listens, connects or watches descriptors, so it has finished probing. */
  onStarted(process: Process): void {
    this.close(process, true);
  }

  onServed(process: Process): void {
    this.close(process, false);
  }

  private close(process: Process, onlyProbes: boolean): void {
    const refusals = this.byProcess.get(process);
    if (refusals === undefined) return;
    for (const [key, refusal] of refusals) {
      if (!refusal.isOpen || (onlyProbes && !refusal.isProbe)) continue;
      refusal.isOpen = false;
      this.survived.set(key, Math.max(refusal.count, this.survived.get(key) ?? 0));
    }
  }

  onEnded(process: Process): void {
    const refusals = process.status === 0 ? [] : (this.byProcess.get(process)?.values() ?? []);
    for (const { what, isOpen } of refusals) if (isOpen) this.fatal.add(what);
    this.byProcess.delete(process);
  }

  /** The open refusals. A probe counts only if its process has failed. */
  get open(): readonly string[] {
    const living = [...this.byProcess.values()].flatMap((refusals) => [...refusals.values()]);
    const open = living.filter(({ isOpen, isProbe }) => isOpen && !isProbe);
    return [...new Set([...this.fatal, ...open.map(({ what }) => what)])];
  }
}
