import { describe, expect, it } from 'vitest';
import type { Request } from '../../../../src/core/models/client.ts';
import { register } from '../../../../src/core/models/register.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { type Layout, NO_LAYOUT } from '../../../../src/protocols/replication/hash-ring/messages.ts';
import { type HashRingOptions, hashRingOptions } from '../../../../src/protocols/replication/hash-ring/options.ts';
import { Replica } from '../../../../src/protocols/replication/hash-ring/replica.ts';
import { FakeHost } from '../../fake-host.ts';

const OPTIONS: Partial<HashRingOptions> = {
  placement: 'ring',
  virtualNodes: 1,
  replicas: 3,
  ranges: 1,
  copyTime: 0,
  pingInterval: 20_000,
  deadAfter: 100_000,
  retryTimeout: 50_000,
  model: register,
};

const id = (node: number) => node as NodeId;
const [OWNER, SECOND, THIRD, COORDINATOR, CLIENT] = [0, 1, 2, 3, 4].map(id) as [NodeId, NodeId, NodeId, NodeId, NodeId];
const HOLDERS = [OWNER, SECOND, THIRD];

const layout: Layout = {
  ...NO_LAYOUT,
  number: 1,
  members: HOLDERS,
  present: HOLDERS,
  ranges: [{ epoch: 1, holders: HOLDERS, from: null, isWhole: true }],
};

function write(value: number, sequence: number): Request {
  return { type: 'Request', session: 7, sequence, operation: { f: 'write', key: 'x1', value } };
}

/** The owner of the only range. */
function owner() {
  const roles = { replica: HOLDERS, coordinator: [COORDINATOR] };
  const host = new FakeHost({
    id: OWNER,
    nodes: [...HOLDERS, COORDINATOR],
    declared: hashRingOptions,
    options: OPTIONS,
    roles,
  });
  const replica = new Replica(host);
  replica.onStart();
  replica.onNews(COORDINATOR, { type: 'News', layout });
  const numbers = (type: string) =>
    host.sent.flatMap(({ message }) =>
      message.type === type ? [(message as never as { number: number }).number] : [],
    );
  const answers = () => host.sent.filter(({ message }) => message.type === 'Reply').length;
  return { host, replica, numbers, answers };
}

describe('an owner', () => {
  it('replies once, when a majority of the replicas has the write', () => {
    const { replica, numbers, answers } = owner();
    replica.onRequest(CLIENT, write(1, 1));
    expect(answers()).toBe(0);
    for (const holder of [SECOND, SECOND, THIRD])
      replica.onStored(holder, { type: 'Stored', number: numbers('Store')[0]! });
    expect(answers()).toBe(1);
  });

  it('accepts no requests after a later owner fetches the range, even without a new layout', () => {
    const { host, replica, numbers } = owner();
    replica.onFetch(SECOND, { type: 'Fetch', range: 0, epoch: 2, number: 1 });
    replica.onRequest(CLIENT, write(1, 1));
    expect(numbers('Store')).toEqual([]);
    const range = { epoch: 2, holders: [SECOND, THIRD], from: HOLDERS, isWhole: false };
    replica.onNews(COORDINATOR, { type: 'News', layout: { ...layout, number: 2, ranges: [range] } });
    expect(host.sent.at(-1)).toMatchObject({ to: SECOND, message: { type: 'Forward', client: CLIENT } });
  });

  it('contacts the other replicas after a crash before serving clients', () => {
    const { host, replica, numbers } = owner();
    replica.onRequest(CLIENT, write(1, 1));
    host.sent.length = 0;
    const again = new Replica(host);
    again.onStart();
    again.onRequest(CLIENT, write(2, 2));
    expect(numbers('Fetch')).toHaveLength(2);
    expect(numbers('Store')).toEqual([]);
  });
});
