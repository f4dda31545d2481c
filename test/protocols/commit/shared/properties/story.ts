import type { PropertyDefinition } from '../../../../../src/core/checkers/property.ts';
import { FakeWorld, id, Trial } from '../../../../core/checkers/fake-world.ts';

export const CLIENT = 4;

/** Feeds a scripted run to a property. Node 0 is the coordinator, and nodes 1 to 3 are participants. */
export class Story extends Trial {
  constructor(property: PropertyDefinition) {
    super(property, new FakeWorld({ servers: 4 }));
    for (const node of [1, 2, 3]) this.world.roles.set(id(node), { role: 'participant', epoch: 0 });
  }

  /** Each event takes a millisecond. */
  override emit(feed: string, ...values: unknown[]): this {
    this.world.time += 1000;
    return super.emit(feed, ...values);
  }

  logs(node: number, record: string, fields = {}, { forced = true } = {}): this {
    const log = this.world.diskOf(id(node)).log('log');
    const entry = { record, transaction: 't', ...fields };
    log.append(entry);
    return this.emit('onAppend', id(node), 'log', log.length, entry, forced);
  }

  begin(transaction = 't'): this {
    this.emit('onTransactionBegun', id(0), { transaction, session: 0, sequence: 1 });
    for (const to of [1, 2, 3]) this.emit('onSend', id(0), id(to), { type: 'Execute', transaction });
    return this;
  }

  vote(node: number, vote: string, transaction = 't'): this {
    return this.emit('onSend', id(node), id(0), { type: 'Vote', transaction, vote });
  }

  /** The participant refuses to execute its work. */
  undone(node: number, transaction = 't'): this {
    return this.emit('onSend', id(node), id(0), { type: 'Executed', transaction, done: false });
  }

  /** Makes a decision. A commit is logged and durable by default; an abort is logged only if `durable` is false. */
  decide(node: number, outcome: 'commit' | 'abort', { transaction = 't', durable = true } = {}): this {
    if (outcome === 'commit' || !durable)
      this.world.diskOf(id(node)).log('log').append({ record: outcome, transaction });
    this.emit('onTransactionDecided', id(node), { transaction, outcome });
    return durable ? this.sync(node) : this;
  }

  sync(node: number): this {
    this.world.sync(node);
    return this.emit('onDurable', id(node), 1, true);
  }

  /** The first `kept` unsynced writes survive, as in a torn write. */
  crash(node: number, kept = 0): this {
    const { journal, files } = this.world.diskOf(id(node));
    journal.crash(files, kept);
    return this.emit('onCrash', id(node), { lostWrites: 0 });
  }

  announce(node: number, outcome: 'commit' | 'abort', transaction = 't'): this {
    return this.emit('onSend', id(node), id(node === 1 ? 2 : 1), { type: 'Decision', transaction, outcome });
  }

  unlock(node: number, transaction = 't'): this {
    return this.emit('onTransactionUnlocked', id(node), { transaction });
  }

  access(transaction: string, account: string, mode: 'read' | 'write'): this {
    return this.emit('onTransactionAccessed', id(1), { transaction, account, mode });
  }
}
