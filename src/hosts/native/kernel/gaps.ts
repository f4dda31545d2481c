/**
 * Records what a program has asked for and the simulator has refused, so that the program is never blamed for it.
 *
 * A refusal is *open* until the process shows that it can do without: it sends data over the network, or exits with
 * code 0. A run cannot fail while a refusal is open.
 */
import type { Process } from './tasks.js';

const MISSING_PATHS_KEPT = 5;

export class Gaps {
  /** The refusals that deserve a warning even if the program goes on. */
  readonly unusual = new Set<string>();
  /** The paths that programs have most recently failed to find. */
  missingPaths: readonly string[] = [];
  private readonly byProcess = new Map<Process, Map<string, { readonly isProbe: boolean }>>();
  /** The refusals that were open when a process failed. */
  private readonly fatal = new Set<string>();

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

  /** Records a refusal that stays open, because the program cannot be expected to handle it. */
  refuseForGood(what: string): void {
    this.unusual.add(what);
    this.fatal.add(what);
  }

  private add(process: Process, what: string, isProbe: boolean, result: number): number {
    this.byProcess.set(process, (this.byProcess.get(process) ?? new Map()).set(what, { isProbe }));
    return result;
  }

  misses(path: string): void {
    if (!this.missingPaths.includes(path)) this.missingPaths = [...this.missingPaths, path].slice(-MISSING_PATHS_KEPT);
  }

  /** The process listens, connects or watches descriptors, so it has finished probing. */
  onStarted(process: Process): void {
    const open = this.byProcess.get(process);
    if (open !== undefined) for (const [what, { isProbe }] of open) if (isProbe) open.delete(what);
  }

  onServed(process: Process): void {
    if (this.byProcess.size > 0) this.byProcess.delete(process);
  }

  onEnded(process: Process): void {
    if (process.status !== 0) for (const what of this.byProcess.get(process)?.keys() ?? []) this.fatal.add(what);
    this.byProcess.delete(process);
  }

  /** The open refusals. A probe counts only if its process has failed. */
  get open(): readonly string[] {
    const living = [...this.byProcess.values()].flatMap((open) => [...open].filter(([, { isProbe }]) => !isProbe));
    return [...new Set([...this.fatal, ...living.map(([what]) => what)])];
  }
}
