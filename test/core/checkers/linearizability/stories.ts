// The histories use the notation of ../conditions/text.ts. An operation that never returns is called crashed.

/** A history that is linearizable with one text in place of `_`, and not with another. */
type Story = readonly [rule: string, text: string, right: string, wrong: string];

const register: readonly Story[] = [
  [
    'a write may be overwritten before any read',
    '0(write:1 1(write:2 1)write 2(read 2)read:2 0)write 2(read 2)read:_',
    '2',
    'null',
  ],
  [
    'a slow write may take effect last, but only once',
    '0(write:1 1(write:2 1)write 2(read 2)read:1 0)write 2(read 2)read:_',
    '1',
    '2',
  ],
  [
    'equal writes may take effect in either order',
    '0(write:1 1(write:1 1)write 1(cas:[1,2] 1)cas 0)write 2(read 2)read:_',
    '1',
    'null',
  ],
  ['a crashed write takes effect at most once', '0(write:1 1(write:_ 2(cas:[1,2] 2)cas 2(read 2)read:1', '1', '3'],
  ['crashed operations may enable each other', '0(cas:[2,3] 1(cas:[_,2] 2(write:1 3(read 3)read:3', '1', '4'],
  ['a crashed write cannot precede its call', '0(write:1 2(cas:[1,2] 2)cas 2(read 2)read:_ 1(write:1', '2', '1'],
  [
    'a crashed write may be saved for a later operation',
    '0(cas:[3,4] 1(write:3 2(write:_ 3(read 3)read:4 4(cas:[3,4] 4)cas 2)write',
    '4',
    '5',
  ],
  [
    'a crashed cas may follow operations that were called after it',
    '0(write:1 1(cas:[3,2] 2(read 3(write:1 3)write 4(cas:[1,_] 4)cas 2)read:2',
    '3',
    '4',
  ],
  [
    'crashed writes may take effect in either order',
    '0(write:1 1(write:4 2(read 2)read:4 3(read 3)read:_',
    '1',
    'null',
  ],
  [
    'a state may be reached through different crashed operations',
    '0(cas:[1,2] 1(write:1 2(write:3 2)write 3(cas:[_,1] 4(read 4)read:2 5(read 5)read:1',
    '3',
    '4',
  ],
  [
    'a crashed write may follow a completed one',
    '0(write:1 1(write:2 2(read 3(write:1 3)write 2)read:2 4(cas:[_,3] 4)cas',
    '2',
    '4',
  ],
  [
    'a crashed cas may be saved for a later operation',
    '0(cas:[1,2] 1(cas:[2,4] 2(write:_ 3(write:1 3)write 4(write:1 ' +
      '5(read 5)read:4 6(read 4)write 6)read:1 7(cas:[2,3] 7)cas',
    '4',
    '5',
  ],
  [
    'a state may recur while operations are open',
    '0(write:3 1(read 2(read 1)read:3 3(cas:[2,1] 4(cas:[2,1] 2)read:3 ' +
      '5(cas:[1,_] 6(cas:[3,2] 4)cas 7(write:3 7)write 5)cas 6)cas 3)cas',
    '2',
    '4',
  ],
  [
    'a later crash makes further states possible',
    '0(read 1(write:1 0)read:1 2(cas:[1,1] 2)cas 3(write:_ 4(read 4)read:2',
    '2',
    '3',
  ],
  [
    'a crashed cas hides no write',
    '0(write:1 0)write 1(write:3 2(cas:[1,2] 3(read 3)read:2 1)write 4(read 4)read:_',
    '3',
    '2',
  ],
  [
    'a slow read may see the state between two crashed operations',
    '0(read 1(cas:[1,2] 2(write:1 3(read 3)read:2 0)read:_',
    '1',
    '3',
  ],
  [
    'a crashed cas may connect two completed ones',
    '0(write:3 1(cas:[1,_] 0)write 2(cas:[3,1] 3(cas:[2,1] 3)cas 2)cas',
    '2',
    '4',
  ],
  [
    'a write that was observed may still be overwritten',
    '0(write:1 1(write:2 2(cas:[1,1] 2)cas 1)write 0)write 3(cas:[_,1] 3)cas',
    '2',
    'null',
  ],
  [
    'a concurrent write hides no wrong read',
    '0(write:4 1(read 1)read:4 0)write 2(read 3(write:3 2)read:_ 3)write',
    '4',
    '1',
  ],
  [
    'two equal cas operations both succeed only if the first keeps the value',
    '0(write:1 0)write 1(cas:[1,_] 2(cas:[1,_] 1)cas 2)cas',
    '1',
    '2',
  ],
  [
    'equal crashed writes need not all take effect',
    '0(write:1 1(read 2(read 3(write:2 4(write:1 1)read:1 2)read:2 5(cas:[_,2] 5)cas',
    '2',
    '3',
  ],
  [
    'open operations may lead back to the same state',
    '0(cas:[4,4] 1(cas:[1,4] 2(read 3(write:3 3)write 4(cas:[4,_] 2)read:3 ' +
      '5(write:1 5)write 6(cas:[1,2] 6)cas 4)cas 1)cas 0)cas',
    '1',
    '3',
  ],
  [
    'a cas that changes nothing still needs its value',
    '0(cas:[3,1] 1(write:2 2(cas:[_,_] 1)write 3(cas:[2,3] 0)cas 2)cas 3)cas',
    '3',
    '4',
  ],
  [
    'equal writes may take effect at different times',
    '0(write:4 1(write:_ 2(cas:[4,1] 2)cas 3(read 3)read:4 0)write 1)write',
    '4',
    '5',
  ],
  [
    'a slow cas may see any of the writes that it overlaps',
    '0(cas:[_,4] 1(write:3 2(write:2 2)write 1)write 3(write:2 3)write 0)cas',
    '2',
    '1',
  ],
  ['a crashed cas that is refused has no effect', '0(cas:[1,2] 1(cas:[_,3] 1)cas', 'null', '2'],
  ['a crashed write may hide an open one', '0(write:1 1(write:2 2(read 2)read:2 0)write 3(read 3)read:_', '2', 'null'],
];

const kv: readonly Story[] = [
  ['a put restores the initial value', '0(put:"a" 0)put 0(put:_ 0)put 0(get 0)get:""', '""', '"b"'],
  [
    'an append keeps a value that nobody reads',
    '0(put:"a" 0)put _ 0(get 0)get:"b"',
    '0(put:"b" 0)put',
    '0(append:"b" 0)append',
  ],
  ['a crashed append extends a put at most once', '0(put:"1" 0)put 1(append:"1" 2(get 2)get:_', '"11"', '"111"'],
  [
    'a crashed put may erase an append',
    '0(put:"" 1(append:"1" 2(append:"1" 1)append 3(append:"2" 4(get 4)get:_ 3)append 2)append',
    '"21"',
    '"22"',
  ],
  [
    'a crashed append may be saved for a later read',
    '0(append:"2" 1(put:"1" 2(get 3(append:"2" 4(put:"2" 2)get:"22" ' +
      '5(append:"2" 4)put 5)append 6(get 6)get:"1" 7(get 7)get:_',
    '"12"',
    '"122"',
  ],
  [
    'a slow read may see a value that has been replaced',
    '0(put:"1" 0)put 1(get 2(append:"1" 3(put:"2" 4(get 1)get:"2" 4)get:_',
    '"11"',
    '""',
  ],
  [
    'equal puts may surround the appends',
    '0(put:_ 1(put:"" 2(get 1)put 3(append:"1" 3)append 4(append:"1" 4)append 5(get 2)get:"11" 5)get:"" 0)put',
    '""',
    '"2"',
  ],
  [
    'concurrent reads may see different numbers of crashed appends',
    '0(get 1(put:"2" 2(append:"2" 3(get 4(append:"2" 0)get:_ 3)get:"22"',
    '"222"',
    '"2222"',
  ],
];

const queue: readonly Story[] = [
  [
    'a crashed dequeue may remove a value while enqueues are open',
    '0(enqueue:0 3(dequeue 2(enqueue:2 7(enqueue:0 1(enqueue:1 7)enqueue 1)enqueue 9(dequeue 9)dequeue:_',
    '1',
    'null',
  ],
  [
    'concurrent enqueues may take effect in either order',
    '0(enqueue:1 1(enqueue:2 0)enqueue 1)enqueue 0(dequeue 0)dequeue:2 0(dequeue 0)dequeue:_',
    '1',
    'null',
  ],
  [
    'a crashed dequeue may remove a value',
    '0(enqueue:1 0)enqueue 0(enqueue:2 0)enqueue 1(dequeue 0(dequeue 0)dequeue:_',
    '2',
    'null',
  ],
  [
    'an empty queue is empty for every dequeue',
    '0(dequeue 1(dequeue 0)dequeue:null 2(dequeue 1)dequeue:null 2)dequeue:_',
    'null',
    '1',
  ],
  [
    'a value is dequeued at most once',
    '0(enqueue:2 1(enqueue:4 2(dequeue 3(dequeue 4(dequeue 3)dequeue:2 4)dequeue:4 2)dequeue:_',
    'null',
    '2',
  ],
  [
    'a dequeue may return the value of a crashed enqueue, but not of a later one',
    '0(enqueue:1 1(dequeue 1)dequeue:_ 2(enqueue:2 2)enqueue',
    '1',
    '2',
  ],
  [
    'a slow dequeue may follow one that found the queue empty',
    '0(dequeue 1(dequeue 1)dequeue:_ 2(enqueue:1 2)enqueue 0)dequeue:1',
    'null',
    '1',
  ],
  [
    'values may stay in the queue',
    '0(enqueue:1 0)enqueue 0(enqueue:2 0)enqueue 0(enqueue:3 0)enqueue 0(enqueue:4 ' +
      '0)enqueue 0(enqueue:5 0)enqueue 0(enqueue:5 0)enqueue 0(dequeue 0)dequeue:_',
    '1',
    '2',
  ],
  [
    'a repeated value may come from either enqueue',
    '0(dequeue 1(enqueue:4 2(enqueue:_ 1)enqueue 3(enqueue:5 3)enqueue 2)enqueue 0)dequeue:5',
    '5',
    '6',
  ],
  [
    'a crashed dequeue may be saved for a later value',
    '0(dequeue 1(enqueue:1 2(enqueue:2 3(dequeue 2)enqueue 3)dequeue:null ' +
      '4(dequeue 4)dequeue:_ 5(enqueue:2 5)enqueue 6(dequeue 6)dequeue:null',
    '2',
    'null',
  ],
  [
    'a crashed enqueue may never take effect',
    '0(enqueue:1 1(dequeue 2(enqueue:2 2)enqueue 3(enqueue:2 3)enqueue 4(dequeue 5(dequeue ' +
      '5)dequeue:2 6(enqueue:2 7(dequeue 7)dequeue:_ 6)enqueue 4)dequeue:2',
    'null',
    '3',
  ],
  [
    'any crashed enqueue may be the first',
    '0(enqueue:1 1(enqueue:2 2(enqueue:3 3(enqueue:4 4(dequeue 4)dequeue:_',
    '4',
    '5',
  ],
  [
    'a crashed dequeue removes at most one value',
    '0(dequeue 1(enqueue:2 2(dequeue 3(enqueue:3 3)enqueue 1)enqueue ' +
      '2)dequeue:null 4(dequeue 5(enqueue:5 5)enqueue 4)dequeue:_',
    '3',
    '5',
  ],
  [
    'crashed dequeues may empty the queue',
    '0(dequeue 1(enqueue:1 2(dequeue 3(enqueue:2 3)enqueue 4(dequeue 4)dequeue:_',
    'null',
    '3',
  ],
];

const counter: readonly Story[] = [
  ['each crashed increment counts at most once', '0(increment 1(increment 2(read 2)read:_', '2', '3'],
  [
    'crashed increments may cancel each other',
    '0(increment:3 1(increment:-1 2(read 3(increment:1 2)read:2 4(read 4)read:_',
    '3',
    '4',
  ],
];

const log: readonly Story[] = [
  [
    'a read sees a prefix of every later read',
    '0(append:1 1(append:2 2(read 2)read:[2] 0)append 1)append 2(read 2)read:_',
    '[2,1]',
    '[1,2]',
  ],
  [
    'a crashed append may equal completed ones',
    '0(append:1 0)append 1(append:1 2(append:1 2)append 3(read 3)read:_',
    '[1,1,1]',
    '[1,1,1,1]',
  ],
  ['appends may follow the last read', '0(read 0)read:_ 1(append:2 1)append 2(append:1 2)append', '[]', '[2]'],
];

export const storiesByModel = { register, kv, queue, counter, log };
