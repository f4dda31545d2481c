import { expect, it } from 'vitest';
import type { Host } from '../../../src/core/sim/node.ts';
import { CommandClient } from '../../../src/core/workloads/command-client.ts';

it.each([
  ['fail', ['invoke', 'fail']],
  ['unknown', ['invoke']],
])('records the outcome %s as %j', (outcome, expected) => {
  const kinds: string[] = [];
  const client = new CommandClient({
    nodes: [],
    options: { plan: { commands: [[{ f: 'write', key: 'x', value: 1 }]] }, index: 0, servers: [], answers: 1 },
    observe: ({ kind }: { kind: string }) => kinds.push(kind),
  } as unknown as Host);
  client.onStart();
  client.onReply(0 as never, { type: 'Reply', session: 0, sequence: 1, result: { outcome } } as never);
  expect(kinds).toEqual(expected);
});
