import { randomStream } from '../../src/core/sim/random/random.ts';
import type { Work } from './measure.ts';

const SLICE = 50_000;

/** As little as an event can be. */
class Due {
  readonly time: number;
  readonly sequence: number;
  readonly node: number;
  readonly message: object;

  constructor(time: number, sequence: number, node: number, message: object) {
    this.time = time;
    this.sequence = sequence;
    this.node = node;
    this.message = message;
  }
}

function isBefore(a: Due, b: Due): boolean {
  return a.time < b.time || (a.time === b.time && a.sequence < b.sequence);
}

function push(heap: Due[], event: Due): void {
  let hole = heap.length;
  heap.push(event);
  while (hole > 0) {
    const parent = (hole - 1) >> 1;
    if (isBefore(heap[parent]!, event)) break;
    heap[hole] = heap[parent]!;
    hole = parent;
  }
  heap[hole] = event;
}

function pop(heap: Due[]): Due {
  const first = heap[0]!;
  const last = heap.pop()!;
  const size = heap.length;
  let hole = 0;
  for (let child = 1; child < size; child = 2 * hole + 1) {
    if (child + 1 < size && isBefore(heap[child + 1]!, heap[child]!)) child += 1;
    if (isBefore(last, heap[child]!)) break;
    heap[hole] = heap[child]!;
    hole = child;
  }
  heap[hole] = last;
  return first;
}

/**
 * What a simulation cannot do without, and nothing else: a binary heap of events, a sampled latency, a dispatch, a rolling
 * hash. The reference of every row, and so nothing of `src/core/sim` but its random numbers.
 *
 * @param pending how many events wait: 225 are those of the ping
 */
export function floor(pending = 225, nodes = 5): Work {
  const heap: Due[] = [];
  const random = randomStream('1', 'floor');
  let sequence = 0;
  let hash = 1;
  const send = (time: number, node: number) => {
    sequence += 1;
    push(heap, new Due(time + 1000 + Math.floor(random() * 4001), sequence, node, { type: 'Ping', hop: sequence }));
  };
  for (let count = 0; count < pending; count += 1) send(0, count % nodes);
  const handlers = Array.from({ length: nodes }, (_, node) => (time: number) => send(time, (node + 1) % nodes));
  return () => {
    for (let count = 0; count < SLICE; count += 1) {
      const { time, node, sequence: place } = pop(heap);
      hash = Math.imul(hash ^ time, 0x9e3779b1);
      hash = Math.imul(hash ^ (hash >>> 15) ^ (node + 8 * place), 0x9e3779b1);
      handlers[node]!(time);
    }
    return SLICE;
  };
}
