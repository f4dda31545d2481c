import { beforeEach, describe, expect, it } from 'vitest';
import { Retransmitter } from '../../../src/core/protocol/retransmitter.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { FakeHost } from '../../protocols/fake-host.ts';

const [n1, n2, n3] = [0, 1, 2] as [NodeId, NodeId, NodeId];

describe('unanswered messages', () => {
  let host: FakeHost;
  let unanswered: Retransmitter;

  beforeEach(() => {
    host = new FakeHost({ id: n1, nodes: [n1, n2, n3], options: {} });
    unanswered = new Retransmitter(host, 'Retry', 500);
  });

  it('are sent again, each under its number, until they are answered', () => {
    const first = unanswered.send(n2, { type: 'Store' });
    const second = unanswered.send(n3, { type: 'Store' });
    expect(host.timers.get('Retry')).toBe(500);
    unanswered.sendAgain();
    expect(host.sent.slice(2)).toEqual(host.sent.slice(0, 2));
    expect(unanswered.answered(first)).toEqual({ type: 'Store', number: first });
    expect(unanswered.answered(first)).toBeUndefined();
    unanswered.sendAgain();
    expect(host.sent.slice(4)).toEqual([{ to: n3, message: { type: 'Store', number: second } }]);
    unanswered.answered(second);
    expect([unanswered.size, host.timers.has('Retry')]).toEqual([0, false]);
  });

  it('have other numbers than those of an earlier life', () => {
    const before = unanswered.send(n2, { type: 'Store' });
    host.time = 1000;
    const after = new Retransmitter(host, 'Retry', 500);
    after.send(n2, { type: 'Store' });
    expect(after.answered(before)).toBeUndefined();
    expect(after.size).toBe(1);
  });

  it('may be given up', () => {
    unanswered.send(n2, { type: 'Store' });
    unanswered.giveUp();
    unanswered.sendAgain();
    expect([host.sent.length, host.timers.size]).toEqual([1, 0]);
  });
});
