import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Core } from '../../../src/core/sim/core.ts';
import { BinaryHeap } from '../../../src/core/sim/events/binary-heap.ts';
import { FAULT, SimulationEvent } from '../../../src/core/sim/events/event.ts';
import { type EventQueue, SortedList } from '../../../src/core/sim/events/event-queue.ts';
import { TimingWheel } from '../../../src/core/sim/events/timing-wheel.ts';

const TURN = 4096;
/**
 * The delay after the last dequeued event: none, within the current turn of the wheel, within later turns, or beyond
 * the wheel.
 */
const delay = fc.oneof(
  fc.integer({ min: 0, max: 20 }),
  fc.integer({ min: 0, max: 2 * TURN }),
  fc.integer({ min: 0, max: 2 * TURN * TURN }),
  fc.integer({ min: 0, max: 2 ** 45 }),
  fc.constant(Number.POSITIVE_INFINITY),
);
const command = fc.oneof(
  { weight: 4, arbitrary: fc.record({ push: delay, early: fc.boolean(), again: fc.boolean() }) },
  { weight: 3, arbitrary: fc.constant('pop' as const) },
  { weight: 2, arbitrary: fc.record({ until: delay }) },
);

const queues: readonly (readonly [string, () => EventQueue])[] = [
  ['a binary heap', () => new BinaryHeap()],
  ['a timing wheel', () => new TimingWheel()],
  ['a sorted list', () => new SortedList()],
];

function event(time: number, sequence: number): SimulationEvent {
  return new SimulationEvent(time, sequence, FAULT, 0, -1, 0, false, null, null, null);
}

describe.each(queues)('%s', (_, create) => {
  it('matches a list sorted by time and then by sequence', async () => {
    await fc.assert(
      fc.property(fc.array(command, { maxLength: 300, size: 'max' }), (commands) => {
        const queue = create();
        const model: SimulationEvent[] = [];
        // Timers requeue their events.
        const taken: SimulationEvent[] = [];
        let now = 0;
        commands.forEach((each, index) => {
          if (each === 'pop' || 'until' in each) {
            const until = each === 'pop' ? Number.POSITIVE_INFINITY : now + each.until;
            const [first] = model;
            const isDue = first !== undefined && first.time <= until;
            if (isDue && first.time < Number.POSITIVE_INFINITY) now = first.time;
            expect(queue.pop(until)).toBe(isDue ? model.shift() : undefined);
            if (isDue) taken.push(first);
          } else {
            const pushed = (each.again ? taken.pop() : undefined) ?? event(0, 0);
            pushed.time = now + each.push;
            pushed.sequence = each.early ? index - 2 ** 52 : index;
            queue.push(pushed);
            model.push(pushed);
            model.sort((a, b) => (a.time === b.time ? a.sequence - b.sequence : a.time - b.time));
          }
          expect(queue.size).toBe(model.length);
        });
        while (model.length > 0) expect(queue.pop()).toBe(model.shift());
        expect(queue.pop()).toBeUndefined();
      }),
    );
  });

  it('preserves the order of a thousand simultaneous events', () => {
    const queue = create();
    for (let index = 0; index < 1000; index += 1) queue.push(event(7, (index * 389) % 1000));
    const order = Array.from({ length: 1000 }, () => queue.pop()!.sequence);
    expect(order).toEqual(Array.from({ length: 1000 }, (_, index) => index));
  });

  it('accepts a dequeued event again', () => {
    const queue = create();
    const again = event(5, 1);
    for (const each of [event(5, 2), again]) queue.push(each);
    expect([queue.pop(), queue.pop()?.sequence]).toEqual([again, 2]);
    // Postponed timers are requeued in order of their old times, not their sequence numbers.
    const later = [event(50_000, 5), event(50_000, 4), Object.assign(again, { time: 50_000, sequence: 3 })];
    for (const each of later) queue.push(each);
    expect([queue.pop(), queue.pop(), queue.pop()]).toEqual(later.toReversed());
  });

  it('accepts an event before the next one after a pop that returned nothing', () => {
    const queue = create();
    const late = event(50_000_000, 1);
    queue.push(late);
    expect(queue.pop(49_999_999)).toBeUndefined();
    const sooner = [event(3, 2), event(40_000_000, 3), event(49_999_999, 4)];
    for (const each of sooner.toReversed()) queue.push(each);
    expect([queue.pop(), queue.pop(), queue.pop(), queue.pop()]).toEqual([...sooner, late]);
  });
});

describe('the queue of a simulation', () => {
  it('preserves the order when it switches from a list to a wheel', () => {
    const core = new Core(null, false);
    const times = Array.from({ length: 300 }, (_, index) => (index * 7919) % 10_000);
    expect(core.queue).toBeInstanceOf(SortedList);
    for (const time of times) core.push(event(time, 0));
    expect(core.queue).toBeInstanceOf(TimingWheel);
    const taken = times.map(() => core.queue.pop()!.time);
    expect(taken).toEqual(times.toSorted((a, b) => a - b));
  });
});
