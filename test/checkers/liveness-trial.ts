import type { WindowOutcome } from '../../src/checkers/liveness/monitor.js';
import type { LivenessProperty } from '../../src/checkers/liveness/property.js';
import { FakeWorld } from './fake-world.js';

export type Event = readonly [feed: string, node: number, observation: object];

/** Judges one window of a liveness property on three servers, given the events before and during that window. */
export function judgeWindow(
  { create }: Pick<LivenessProperty, 'create'>,
  before: readonly Event[],
  during: readonly Event[],
): WindowOutcome {
  const world = new FakeWorld();
  const monitor = create({ world, remaining: world } as never);
  const emit = ([feed, ...values]: Event) => Reflect.get(monitor, feed).apply(monitor, values);
  const window = { id: 1, fromUs: 1000, toUs: 2000 };
  before.forEach(emit);
  world.time = window.fromUs;
  monitor.begin(window);
  during.forEach(emit);
  world.time = window.toUs;
  return monitor.end(window);
}
