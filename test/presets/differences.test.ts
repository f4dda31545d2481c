import { expect, it } from 'vitest';
import { swept } from '../report/swept.js';

const CONSUL = 'consul, raft_prevote_disabled: true';

/** Returns the notes on a preset, apart from the one that every scenario with Consul's clients has. */
function notesOf(preset: string, fault: string): readonly string[] {
  const [start, end] = preset === 'etcd' ? [3, 7] : [15, 45];
  const { diagnostics } = swept(`protocol: { preset: ${preset} }
clients: { count: 1, rate: 1/s, mix: { write: 1 } }
run: { for: ${end}s, settle: 0 }
expect: { always: [], eventually: [] }
faults: [{ at: ${start}s, ${fault} }]`);
  const messages = diagnostics.map(({ message }) => message);
  return messages.filter((message) => message.startsWith('preset ') && !message.includes('models reads'));
}

it.each([
  ['etcd', 'crash: all, for: 1s', 'shortens its first timeout'],
  ['etcd', 'restart: [n1, n2, n3]', 'shortens its first timeout'],
  ['etcd', 'disk: all, sync: 100ms', 'in parallel'],
  ['zookeeper', 'pause: { all: follower }, for: 15s', 'closes its connections'],
  ['zookeeper', 'block: { from: all, to: leader }, for: 15s', 'closes its connections'],
  ['zookeeper', 'disk: leader, stall: true, for: 18s', 'keeps that leader'],
  ['zookeeper', 'disk: leader, stall: true, for: 5s', 'keeps that leader'],
  ['zookeeper', 'isolate: all, for: 25s', 'can take longer'],
  [CONSUL, 'pause: leader, for: 4s', 'steps down'],
  [CONSUL, 'isolate: leader, for: 3s', 'steps down'],
  [CONSUL, 'kill: { all: follower }, for: 3s', 'steps down'],
])('one note says what the product does where preset %s differs: %s', (preset, fault, words) => {
  expect(notesOf(preset, fault)).toEqual([expect.stringContaining(words)]);
});

it.each([
  ['etcd', 'kill: leader, for: 2s'],
  ['etcd', 'pause: all, for: 2s'],
  ['etcd', 'disk: follower, sync: 100ms'],
  ['zookeeper', 'kill: leader, for: 15s'],
  ['zookeeper', 'pause: all, for: 15s'],
  [CONSUL, 'kill: leader, for: 4s'],
  [CONSUL, 'pause: leader, for: 1500ms'],
  [CONSUL, 'pause: leader, for: 25s'],
  [CONSUL, 'kill: leader, for: forever'],
  [CONSUL, 'pause: follower, for: 4s'],
])('preset %s has no note where no difference is known: %s', (preset, fault) => {
  expect(notesOf(preset, fault)).toEqual([]);
});

it.each([
  ['zookeeper', 'isolate: follower, for: 15s'],
  ['zookeeper', 'disk: follower, stall: true, for: 18s'],
  [CONSUL, 'isolate: { any: 1, of: follower }, for: 4s'],
  ['zookeeper', 'disk: { all: follower }, stall: true, for: 5s'],
])('a comparison for the leader of preset %s does not cover another target: %s', (preset, fault) => {
  expect(notesOf(preset, fault)).toEqual([expect.stringContaining('may differ')]);
});
