import type { LivenessMonitor, Window, WindowOutcome } from '../../../src/core/checkers/liveness/monitor.ts';
import type { LivenessContext, LivenessProperty } from '../../../src/core/checkers/liveness/property.ts';
import { FakeWorld } from './fake-world.ts';

export type Event = readonly [feed: string, node: number, observation: object];

export const WINDOW: Window = { id: 1, fromUs: 1000, toUs: 2000 };

/** Runs a liveness monitor through `WINDOW`, on events that a test supplies. */
export class LivenessTrial<Monitor extends LivenessMonitor = LivenessMonitor> {
  readonly world: FakeWorld;
  readonly monitor: Monitor;
  private readonly remaining: FakeWorld;

  constructor(
    create: (context: LivenessContext) => Monitor,
    context: Partial<LivenessContext> = {},
    world = new FakeWorld(),
  ) {
    this.world = world;
    this.remaining = Object.create(world);
    this.monitor = create({ ...context, world, remaining: this.remaining } as LivenessContext);
  }

  /** Sets the time of the following events. */
  when(timeUs: number): this {
    this.world.time = timeUs;
    return this;
  }

  emit(feed: string, ...values: unknown[]): this {
    const listener = Reflect.get(this.monitor, feed) as (...values: unknown[]) => void;
    listener.apply(this.monitor, values);
    return this;
  }

  /** Takes nodes out of the remaining ones, as a permanent fault does. */
  lose(...nodes: number[]): this {
    for (const list of ['servers', 'members', 'clients'] as const) {
      const left = this.remaining[list].filter((node) => !nodes.includes(node));
      Object.assign(this.remaining, { [list]: left });
    }
    return this;
  }

  begin({ beginsWithFault = false } = {}): this {
    this.when(WINDOW.fromUs).monitor.begin({ ...WINDOW, beginsWithFault });
    return this;
  }

  end(toUs = WINDOW.toUs): WindowOutcome {
    return this.when(toUs).monitor.end({ ...WINDOW, toUs });
  }
}

/** Judges one window of a liveness property on three servers, given the events before and during that window. */
export function judgeWindow(
  { create }: Pick<LivenessProperty, 'create'>,
  before: readonly Event[],
  during: readonly Event[],
): WindowOutcome {
  const trial = new LivenessTrial(create);
  for (const event of before) trial.emit(...event);
  trial.begin();
  for (const event of during) trial.emit(...event);
  return trial.end();
}
