import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import { counter } from '../../../../src/core/models/counter.ts';
import type { AckEpoch, Transaction, ZabMessage } from '../../../../src/protocols/consensus/zab/messages.ts';
import { agreement } from '../../../../src/protocols/consensus/zab/properties/agreement.ts';
import { committedIsDurable } from '../../../../src/protocols/consensus/zab/properties/committed-is-durable.ts';
import { epochHistoryComplete } from '../../../../src/protocols/consensus/zab/properties/epoch-history-complete.ts';
import { epochIsNew } from '../../../../src/protocols/consensus/zab/properties/epoch-is-new.ts';
import { epochPromiseKept } from '../../../../src/protocols/consensus/zab/properties/epoch-promise-kept.ts';
import { integrity } from '../../../../src/protocols/consensus/zab/properties/integrity.ts';
import { mostRecentHistory } from '../../../../src/protocols/consensus/zab/properties/most-recent-history.ts';
import { primaryIntegrity } from '../../../../src/protocols/consensus/zab/properties/primary-integrity.ts';
import { primaryOrder } from '../../../../src/protocols/consensus/zab/properties/primary-order.ts';
import { totalOrder } from '../../../../src/protocols/consensus/zab/properties/total-order.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

/** Checks a property against three servers. */
class Servers extends Trial {
  constructor(property: PropertyDefinition) {
    super(property, new FakeWorld(), counter);
  }

  /** Makes a server append commands from an epoch, either as primary or as follower. */
  appends(node: number, epoch: number, ...commands: readonly number[]): this {
    const history = this.world.diskOf(id(node)).log<Transaction>('history');
    for (const sequence of commands) {
      const operation = { f: 'increment', key: '', value: null };
      const transaction: Transaction = { epoch, request: { type: 'Request', session: 7, sequence, operation } };
      history.append(transaction);
      this.tell('onAppend', id(node), 'history', history.length, transaction);
    }
    return this;
  }

  leads(node: number, epoch: number, role = 'leader'): this {
    this.world.roles.set(id(node), { role, epoch });
    return this;
  }

  delivers(node: number, index: number, sequence = index): this {
    return this.tell('onApply', id(node), { index, session: 7, sequence, duplicate: false });
  }

  sends(from: number, to: number, message: Partial<ZabMessage>): this {
    return this.tell('onSend', id(from), id(to), message as ZabMessage);
  }

  writes(node: number, cell: string, value: number): this {
    this.world.diskOf(id(node)).cell(cell, 0).value = value;
    this.world.sync(node);
    return this;
  }
}

describe('integrity', () => {
  it('is violated by a transaction that was never broadcast or has a different command', () => {
    const run = new Servers(integrity).leads(0, 1).appends(0, 1, 1, 2).appends(1, 1, 1, 2, 3);
    expect(run.delivers(1, 1).delivers(1, 2).messages).toEqual([]);
    expect(run.delivers(1, 3).messages).toEqual([
      'n2 delivered 1:3 (command 3 of session 7), which no primary had broadcast.',
    ]);
    expect(run.delivers(0, 2, 1).violations).toHaveLength(2);
  });
});

describe('total-order', () => {
  it('is violated by a gap or a repetition, but not by starting from a snapshot', () => {
    const run = new Servers(totalOrder).delivers(0, 1).delivers(0, 2).tell('onRestore', id(1), { index: 4 });
    expect(run.delivers(1, 5).messages).toEqual([]);
    expect(run.delivers(0, 4).messages).toEqual(['n1 delivered 0:4 (command 4 of session 7) right after index 2.']);
    expect(run.delivers(1, 5).violations).toHaveLength(2);
    expect(run.tell('onCrash', id(0), { lostWrites: 0 }).delivers(0, 1).violations).toHaveLength(2);
  });
});

describe('most-recent-history', () => {
  const beginsWith = (promise: Partial<AckEpoch> | null) => {
    const run = new Servers(mostRecentHistory).appends(0, 1, 1, 2).writes(0, 'currentEpoch', 1);
    run.tell('onRole', id(0), { role: 'prospect', epoch: 2 });
    const recency = { currentEpoch: 1, last: { epoch: 1, index: 2 } };
    const message = { type: 'AckEpoch', epoch: 2, isNew: true, ...recency, ...promise } as const;
    if (promise !== null) run.tell('onDeliver', id(1), id(0), message);
    return run.tell('onCell', id(0), 'currentEpoch', 2).messages;
  };

  it('is violated if no other server has promised the epoch, or if the server that did is ahead', () => {
    const why =
      'n1 began epoch 2 with its own history, but without a quorum. ' +
      "2 servers must promise the epoch and have no history more recent than the leader's, but only n1 did.";
    expect(beginsWith({})).toEqual([]);
    expect(beginsWith(null)).toEqual([why]);
    expect(beginsWith({ isNew: false })).toEqual([why]);
    expect(beginsWith({ last: { epoch: 1, index: 3 } })).toEqual([why]);
    expect(beginsWith({ currentEpoch: 0, last: { epoch: 0, index: 9 } })).toEqual([]);
  });
});

describe('agreement', () => {
  it('is violated by two different transactions at one index, even on one server across a restart', () => {
    const run = new Servers(agreement).appends(0, 1, 1).appends(1, 1, 1).appends(2, 2, 1).delivers(0, 1);
    expect(run.delivers(1, 1).delivers(0, 1).messages).toEqual([]);
    expect(run.delivers(2, 1).messages).toEqual([
      'n1 delivered 1:1 (command 1 of session 7), but n3 delivered 2:1 (command 1 of session 7).',
    ]);
  });
});

describe('primary-order', () => {
  it('is violated by a transaction from an earlier epoch after one from a later epoch', () => {
    const run = new Servers(primaryOrder).appends(1, 1, 1).appends(1, 2, 2).appends(1, 1, 3);
    expect(run.delivers(1, 1).delivers(1, 2).messages).toEqual([]);
    expect(run.delivers(1, 3).messages).toEqual([
      'n2 delivered 1:3 (command 3 of session 7) after a transaction from the later epoch 2.',
    ]);
  });

  it('is violated by a transaction whose predecessor from the same primary is missing', () => {
    const run = new Servers(primaryOrder).appends(0, 1, 1).leads(0, 2).appends(0, 2, 2, 3).appends(1, 1, 1, 2);
    expect(run.delivers(0, 1).delivers(0, 2).delivers(0, 3).messages).toEqual([]);
    expect(run.appends(1, 2, 3).delivers(1, 1).delivers(1, 2).delivers(1, 3).messages).toEqual([
      'n2 delivered 2:3 (command 3 of session 7) without 2:2, which its primary had broadcast earlier.',
    ]);
  });
});

describe('primary-integrity', () => {
  const delivering = () => new Servers(primaryIntegrity).leads(0, 1).appends(0, 1, 1, 2).appends(1, 1, 1, 2);

  it('is violated if a primary broadcasts before delivering an earlier transaction that another server delivers', () => {
    const had = delivering().delivers(0, 1).delivers(0, 2).delivers(1, 1).leads(1, 2).appends(1, 2, 3);
    const message = 'n2 began to broadcast in epoch 2 without having delivered 1:2 (command 2 of session 7).';
    expect(had.messages).toEqual([message]);
    const later = delivering().delivers(0, 1).delivers(1, 1).leads(1, 2).appends(1, 2, 3);
    expect(later.messages).toEqual([]);
    expect(later.delivers(0, 2).messages).toEqual([message]);
  });

  it('holds if the primary delivers all earlier transactions first', () => {
    const run = delivering().delivers(0, 1).delivers(0, 2).delivers(1, 1).delivers(1, 2).leads(1, 2).appends(1, 2, 3);
    expect(run.delivers(1, 3).messages).toEqual([]);
  });
});

describe('committed-is-durable', () => {
  const commits = (run: Servers) => run.tell('onCommit', id(0), { index: 1, epoch: 2 });
  const holders = (...nodes: readonly number[]) => {
    const run = new Servers(committedIsDurable);
    for (const node of nodes) run.appends(node, 1, 1).writes(node, 'currentEpoch', 2);
    return run;
  };

  it('requires a quorum to have the transaction in the history of the epoch', () => {
    expect(commits(holders(0, 1)).messages).toEqual([]);
    expect(commits(holders(0).appends(1, 1, 1).writes(1, 'currentEpoch', 1)).messages).toEqual([
      'n1 committed up to index 1 in epoch 2, but only n1 had persisted that entry in the history of that epoch.',
    ]);
  });

  it('does not count writes that are not durable yet', () => {
    const run = holders(0).writes(1, 'currentEpoch', 2).appends(1, 1, 1);
    expect(commits(run).violations).toHaveLength(1);
    run.world.sync(1);
    expect(commits(holders(0).writes(1, 'currentEpoch', 2).appends(1, 1, 1).writes(1, 'other', 1)).messages).toEqual(
      [],
    );
  });
});

describe('epoch-promise-kept', () => {
  const promise = { type: 'AckEpoch', epoch: 3, isNew: true } as const;

  it('is violated by a promise to two leaders, an unpersisted promise, or an acknowledgement of an earlier epoch', () => {
    const kept = () => new Servers(epochPromiseKept).writes(0, 'acceptedEpoch', 3).sends(0, 1, promise);
    expect(kept().sends(0, 1, promise).sends(0, 1, { type: 'Ack', epoch: 3 }).messages).toEqual([]);
    expect(kept().sends(0, 2, promise).messages).toEqual([
      'n1 promised epoch 3 to n2, and then promised it to n3 as well.',
    ]);
    expect(kept().sends(0, 2, { type: 'Ack', epoch: 2 }).messages).toEqual([
      'n1 promised epoch 3 to n2, and then acknowledged epoch 2 to n3.',
    ]);
    expect(new Servers(epochPromiseKept).sends(0, 1, promise).messages).toEqual([
      'n1 promised epoch 3 to n2 while its durable epoch was 0, ' +
        'so it could promise the same epoch again after a crash.',
    ]);
  });
});

describe('epoch-promise-kept, on the disk,', () => {
  it('is violated by a server that accepts an epoch earlier than the one it promised', () => {
    const run = new Servers(epochPromiseKept).writes(0, 'acceptedEpoch', 3);
    run.sends(0, 1, { type: 'AckEpoch', epoch: 3, isNew: true });
    expect(run.tell('onCell', id(0), 'acceptedEpoch', 4).messages).toEqual([]);
    expect(run.tell('onCell', id(0), 'acceptedEpoch', 2).messages).toEqual([
      'n1 accepted epoch 2 after promising epoch 3.',
    ]);
  });
});

describe('epoch-is-new', () => {
  const prospectOf = (epoch: number, ...told: readonly number[]) => {
    const run = new Servers(epochIsNew);
    for (const acceptedEpoch of told)
      run.tell('onDeliver', id(1), id(0), { type: 'FollowerInfo', acceptedEpoch } as never);
    return run.tell('onRole', id(0), { role: 'prospect', epoch });
  };

  it('is violated by an epoch that a quorum may have accepted already', () => {
    const message = (epoch: number) =>
      `n1 proposed epoch ${epoch} without a quorum. ` +
      `2 servers must report that their accepted epoch is earlier, but only n1 did.`;
    expect(prospectOf(4, 3).messages).toEqual([]);
    expect(prospectOf(3, 3).messages).toEqual([message(3)]);
    expect(prospectOf(1).messages).toEqual([message(1)]);
  });

  it('ignores reports from before the current election', () => {
    const run = prospectOf(4, 3).tell('onRole', id(0), { role: 'looking', epoch: 4 });
    expect(run.tell('onRole', id(0), { role: 'prospect', epoch: 5 }).violations).toHaveLength(1);
  });
});

describe('epoch-history-complete', () => {
  it('is violated by compacting history that no snapshot covers', () => {
    const run = new Servers(epochHistoryComplete);
    run.world.diskOf(id(0)).cell<object | null>('snapshot', null).value = { last: { epoch: 1, index: 4 }, state: null };
    expect(run.tell('onCompact', id(0), 'history', 5).messages).toEqual([]);
    expect(run.tell('onCompact', id(0), 'history', 6).messages).toEqual([
      'n1 compacted its history up to index 5, but its snapshot only covers up to index 4.',
    ]);
  });

  it.each([
    [3, 0],
    [2, 1],
  ])('allows a truncation only for a later leader (accepted epoch %i)', (accepted, violations) => {
    const begins = { type: 'NewLeader', epoch: 2, after: { epoch: 1, index: 1 }, transactions: [{}, {}] } as never;
    const run = new Servers(epochHistoryComplete).sends(0, 1, begins).appends(1, 1, 1).writes(1, 'currentEpoch', 2);
    run.writes(1, 'acceptedEpoch', accepted).tell('onTruncate', id(1), 'history', 1);
    expect(run.tell('onRestart', id(1), { incarnation: 2 }).violations).toHaveLength(violations);
  });

  it('is violated by a persisted epoch without its initial history', () => {
    const begins = { type: 'NewLeader', epoch: 2, after: { epoch: 1, index: 1 }, transactions: [{}, {}] } as never;
    const run = new Servers(epochHistoryComplete).sends(0, 1, begins).appends(1, 1, 1).writes(1, 'currentEpoch', 1);
    expect(run.tell('onRestart', id(1), { incarnation: 2 }).messages).toEqual([]);
    run.writes(1, 'currentEpoch', 2).tell('onRestart', id(1), { incarnation: 3 });
    expect(run.messages).toEqual([
      'n2 restarted in epoch 2 with 1 transactions, but the initial history of that epoch has 3.',
    ]);
    expect(run.appends(1, 2, 2, 3).tell('onRestart', id(1), { incarnation: 4 }).violations).toHaveLength(1);
  });
});
