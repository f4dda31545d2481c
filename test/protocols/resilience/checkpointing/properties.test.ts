import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import type { Status } from '../../../../src/core/sim/world.ts';
import type { Checkpoint } from '../../../../src/protocols/resilience/checkpointing/checkpoint.ts';
import type { Payment } from '../../../../src/protocols/resilience/checkpointing/messages.ts';
import { consistentCut } from '../../../../src/protocols/resilience/checkpointing/properties/consistent-cut.ts';
import { moneyConserved } from '../../../../src/protocols/resilience/checkpointing/properties/money-conserved.ts';
import { outputOnce } from '../../../../src/protocols/resilience/checkpointing/properties/output-once.ts';
import { paymentsArrive } from '../../../../src/protocols/resilience/checkpointing/properties/payments-arrive.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';
import { type Event, judgeWindow } from '../../../core/checkers/liveness-trial.ts';

/** Two processes, each with a balance of 100. */
class Payments extends Trial {
  constructor(property: PropertyDefinition, method = 'coordinated') {
    super(property, new FakeWorld({ servers: 2 }), null, { method });
  }

  private observe(method: string, node: number, content: object): this {
    for (const listener of this.listeners) {
      (listener as Record<string, ((node: number, content: object) => void) | undefined>)[method]?.(node, content);
    }
    return this;
  }

  pays(node: number, amount: number): this {
    return this.observe('onMoneyPaid', node, { to: 1 - node, amount });
  }

  receives(node: number, amount: number): this {
    return this.observe('onMoneyReceived', node, { from: 1 - node, amount });
  }

  records(node: number, number: number): this {
    return this.observe('onCheckpointRecorded', node, { number });
  }

  restores(node: number, number: number): this {
    return this.observe('onCheckpointRestored', node, { number });
  }

  runs(node: number, status: Status = {}): this {
    this.world.statuses.set(id(node), status);
    return this.tell('onRole', id(node), { role: 'running', epoch: 0 });
  }

  /** Saves a checkpoint with the given message counts, balance and incoming payments in flight. */
  saves(
    node: number,
    number: number,
    [sent, received, money]: readonly [number, number, number],
    ...underWay: number[]
  ): this {
    const by = <Value>(value: Value, none: Value) => (node === 0 ? [none, value] : [value, none]);
    const payments = underWay.map((amount): Payment => ({ type: 'Payment', epoch: 0, number: 0, amount }));
    const checkpoint: Checkpoint = {
      till: { money, payments: {}, receipts: {} },
      position: { sent: by(sent, 0), received: by(received, 0), unconfirmed: [[], []] },
      underWay: by<readonly Payment[]>(payments, []),
      logged: 0,
    };
    this.world.diskOf(id(node)).map<Checkpoint, number>('checkpoints').set(number, checkpoint);
    return this.tell('onMap', id(node), 'checkpoints', number, checkpoint);
  }
}

describe('consistent-cut', () => {
  it('holds if every sent message was received or is in flight', () => {
    const run = new Payments(consistentCut).saves(0, 1, [3, 0, 85]).saves(1, 1, [0, 2, 110], 5);
    expect(run.messages).toEqual([]);
  });

  it('is violated by an orphan message and by a lost message', () => {
    const orphan = new Payments(consistentCut).saves(0, 1, [2, 0, 90]).saves(1, 1, [0, 3, 115]);
    expect(orphan.messages).toEqual([
      'Checkpoint 1 of n2 includes message 3 from n1, which had not been sent at checkpoint 1 of n1.',
    ]);
    const lost = new Payments(consistentCut).saves(0, 1, [3, 0, 85]).saves(1, 1, [0, 2, 110]);
    expect(lost.messages).toEqual([
      'Checkpoint 1 of n2 lacks message 3 from n1, which was sent before checkpoint 1 of n1 and is not recorded as in flight.',
    ]);
  });

  it('checks a recovery line whose checkpoint numbers differ', () => {
    const run = new Payments(consistentCut, 'uncoordinated').saves(0, 4, [2, 0, 90]).saves(1, 7, [0, 3, 115]);
    expect(run.messages).toEqual([]);
    expect(run.restores(0, 4).restores(1, 7).messages).toEqual([
      'Checkpoint 7 of n2 includes message 3 from n1, which had not been sent at checkpoint 4 of n1.',
    ]);
  });

  it('is violated by a payment that is not replayed after a crash', () => {
    const run = new Payments(consistentCut, 'logging').pays(0, 5).receives(1, 5).restores(0, 0).runs(0);
    expect(run.messages).toEqual(['After recovery, n2 has received payment 1 from n1, but n1 has made only 0.']);
  });
});

describe('money-conserved', () => {
  it('sums a checkpoint when its last part is saved', () => {
    const run = new Payments(moneyConserved).saves(0, 1, [1, 0, 95]);
    expect(run.saves(1, 1, [0, 0, 100], 5).messages).toEqual([]);
    run.saves(0, 2, [1, 0, 95]).saves(1, 2, [0, 0, 100]);
    expect(run.messages).toEqual(['Checkpoint 2 holds a total of 195, including money in flight, instead of 200.']);
  });

  it('is violated by a payment that arrives twice or after it was rolled back', () => {
    const twice = new Payments(moneyConserved).pays(0, 5).receives(1, 5).receives(1, 5);
    expect(twice.messages).toEqual(['n2 received 5 as payment 2 from n1, but n1 has made only 1.']);
    const undone = new Payments(moneyConserved).records(0, 1).pays(0, 5).restores(0, 1).receives(1, 5);
    expect(undone.messages).toEqual(['n2 received 5 as payment 1 from n1, but n1 has made only 0.']);
  });

  it('is violated by a recovery that loses in-flight payments', () => {
    const run = new Payments(moneyConserved).pays(0, 5).records(0, 1).records(1, 1).restores(1, 1);
    expect(run.receives(1, 5).runs(1).messages).toEqual([]);
    expect(run.restores(1, 1).runs(1).messages).toEqual([
      'n2 resumed without payment 1 from n1, which belongs to checkpoint 1.',
    ]);
  });

  it('checks the balance of a process when it resumes', () => {
    const run = new Payments(moneyConserved).pays(0, 5).runs(0, { money: 95 });
    expect(run.messages).toEqual([]);
    expect(run.runs(0, { money: 100 }).messages).toEqual([
      'n1 holds 100, but its initial balance of 100 and its payments add up to 95.',
    ]);
  });

  it('skips a process that is still recovering when the run ends', () => {
    const run = new Payments(moneyConserved).pays(0, 5).runs(0, { money: 95 });
    run.world.statuses.set(id(0), { money: 100 });
    run.world.roles.set(id(0), { role: 'recovering', epoch: 1 });
    expect(run.tell('onEnd').messages).toEqual([]);
    run.world.roles.set(id(0), { role: 'running', epoch: 1 });
    expect(run.tell('onEnd').messages).toHaveLength(1);
  });

  it('resets a process that crashes before its first write is durable', () => {
    const crashed = (run: Payments) => run.pays(0, 5).tell('onCrash', id(0), { lostWrites: 0 }).runs(0, { money: 100 });
    expect(crashed(new Payments(moneyConserved)).messages).toEqual([]);
    const late = new Payments(moneyConserved);
    late.world.diskOf(id(0)).cell<number | null>('epoch', null).value = 0;
    late.world.sync(0);
    expect(crashed(late).messages).toHaveLength(1);
  });

  it('is violated by a log replay that pays a different amount', () => {
    const run = new Payments(moneyConserved, 'logging').pays(0, 5).receives(1, 5).restores(0, 0).pays(0, 5);
    expect(run.messages).toEqual([]);
    expect(run.restores(0, 0).pays(0, 0).messages).toEqual([
      'During replay, n1 made payment 1 to n2 with the amount 0, but n2 had already received 5 for that payment.',
    ]);
  });
});

describe('output-once', () => {
  const [process, client] = [id(0), id(2)];

  function told(number: number, method = 'logging'): Payments {
    const asked = { process: 0, sequence: 1, f: 'pay', key: 'x1', value: null };
    const result = { outcome: 'ok', value: number } as const;
    return new Payments(outputOnce, method)
      .tell('onInvoke', client, asked)
      .tell('onSend', process, client, { type: 'Reply', session: 0, sequence: 1, result } as never);
  }

  it('is violated by a process that rolls back a reported payment', () => {
    expect(told(3).runs(0, { payments: { x1: 3 } }).messages).toEqual([]);
    expect(told(3).runs(0, { payments: { x1: 2 } }).messages).toEqual([
      "n1 told c1 about payment 3 from account x1 too early. After recovery, the account's payment count is 2.",
    ]);
  });

  it('is violated by a reply that is not yet covered by a checkpoint', () => {
    expect(told(3, 'coordinated').messages).toEqual([
      'n1 told c1 about payment 3 from account x1 ' +
        'before all processes had saved a checkpoint that includes the payment.',
    ]);
  });

  it('is violated by two payments with the same receipt', () => {
    const asked = { process: 1, sequence: 1, f: 'pay', key: 'x1', value: null };
    const again = { type: 'Reply', session: 1, sequence: 1, result: { outcome: 'ok', value: 3 } } as never;
    const run = told(3).tell('onInvoke', id(3), asked).tell('onSend', process, id(3), again);
    expect(run.messages).toEqual([
      'n1 gave c2 receipt 3 for account x1, but that receipt was already issued for a different payment.',
    ]);
  });
});

describe('payments-arrive', () => {
  it('is late unless every payment from before the window arrives', () => {
    const paid: Event = ['onMoneyPaid', 0, { to: 1, amount: 5 }];
    const received: Event = ['onMoneyReceived', 1, { from: 0, amount: 5 }];
    expect(judgeWindow(paymentsArrive, [paid, paid], [received])).toMatchObject({ kind: 'late', nodes: [0, 1] });
    expect(judgeWindow(paymentsArrive, [paid], [paid, received]).kind).toBe('met');
  });
});
