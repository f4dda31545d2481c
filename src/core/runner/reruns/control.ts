import { isRequested } from '../../faults/requests.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type ControlSource, ExtraTime } from '../extra-time/extra-time.ts';
import { LiveRun } from '../live-run.ts';
import type { Interruptible } from '../turns.ts';

type Phases = (run: LiveRun) => Interruptible<void>;

/**
 * The same seed without faults. It shows what the system is meant to do: whether a program finishes, an operation is
 * supported, or a server responds to clients. It runs only if an experiment asks for it.
 */
export class Control implements ControlSource {
  private readonly original: LiveRun;
  private readonly runToEnd: Phases;
  private run: LiveRun | null = null;
  private extraTime: ExtraTime | null = null;

  constructor(original: LiveRun, runToEnd: Phases) {
    this.original = original;
    this.runToEnd = runToEnd;
  }

  *continued(): Interruptible<ExtraTime | null> {
    const { scenario, seed, episodes } = this.original;
    // A test requests its own faults again in a control.
    if (episodes.every(isRequested)) return null;
    if (this.extraTime === null) {
      this.run = new LiveRun(withoutFaults(scenario), seed, { withoutMetrics: true });
      yield 'events';
      yield* this.runToEnd(this.run);
      this.extraTime = new ExtraTime(this.run, null);
    }
    return this.extraTime;
  }

  get work(): number {
    return this.run?.work ?? 0;
  }

  stop(): void {
    this.run?.simulation.stop();
  }
}

/** Only the original run is judged, so the control checks no safety properties. */
function withoutFaults(scenario: Scenario): Scenario {
  const expect = { ...scenario.expect, always: [], violated: [] };
  return { ...scenario, faults: [], nemesis: null, expect };
}
