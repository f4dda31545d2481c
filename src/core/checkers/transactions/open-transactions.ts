interface OpenTransaction {
  readonly transaction: number;
  readonly line: number;
}

/**
 * Tracks each process's open transaction. A process runs one transaction at a time, and must not start another after an
 * unknown outcome.
 */
export class OpenTransactions {
  private readonly open = new Map<number, OpenTransaction | 'idle' | 'retired'>();

  /** @throws Error if the process has an open transaction or is retired */
  call(process: number, transaction: number, line: number): void {
    const state = this.open.get(process) ?? 'idle';
    if (state === 'retired')
      throw new Error(
        `process ${process} continues after a transaction that ended as info; ` +
          'that transaction may still be in flight, so use a new process number',
      );
    if (state !== 'idle')
      throw new Error(
        `process ${process} starts a transaction while its previous transaction (line ${state.line}) is still open`,
      );
    this.open.set(process, { transaction, line });
  }

  /** @throws Error if the process has no open transaction */
  end(process: number, retires: boolean): number {
    const state = this.open.get(process);
    if (state === undefined || state === 'idle' || state === 'retired')
      throw new Error(`process ${process} completes a transaction that it has not started`);
    this.open.set(process, retires ? 'retired' : 'idle');
    return state.transaction;
  }
}
