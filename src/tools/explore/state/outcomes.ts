import { Unexplorable } from '../unexplorable.ts';
import { Draws, HIGH, LOW } from './draws.ts';

const MAX_OUTCOMES = 64;
const MAX_RUNS = 4096;
/**
 * The values to try for one random draw while the handler's other draws stay fixed. These values cover any choice among
 * up to 16 alternatives.
 */
const GRID = [LOW, HIGH, ...Array.from({ length: 16 }, (_, index) => (index + 0.5) / 16)];
/**
 * A draw with more distinct outcomes than this is treated as a random value rather than a choice. Exploring every
 * outcome would only multiply the number of states.
 */
const MAX_CHOICES = 8;
/**
 * The explorer stops probing a handler after this many probes have shown that its random draws affect only timer
 * delays.
 */
const MAX_PROBES = 8;

/** The outcome of a single execution of a handler. */
export interface HandlerOutcome {
  /** A key that is equal for handler executions that have the same effects, apart from timer delays. */
  readonly key: string;
  /** The delays of the timers that the handler set. */
  readonly delays: string;
  readonly draws: readonly number[];
}

/**
 * Enumerates the outcomes that a handler can have for different random draws. The class also records the handlers whose
 * outcomes could only be sampled.
 */
export class Outcomes {
  readonly draws = new Draws();
  /** The handlers that may have random outcomes that the search did not try. */
  readonly sampled = new Set<string>();
  private readonly isBuiltIn: boolean;
  private readonly probes = new Map<string, number>();

  /**
   * @param isBuiltIn true for a built-in protocol. Built-in protocols use random draws only for delays, thresholds and
   * small choices, all of which `GRID` covers.
   */
  constructor(isBuiltIn: boolean) {
    this.isBuiltIn = isBuiltIn;
  }

  /** The distinct outcomes of `run`, which takes its random values from `draws`. */
  of<T extends HandlerOutcome>(handler: string, run: () => T): readonly T[] {
    const { draws } = this;
    const distinct = new Map<string, T>();
    const ends: (readonly [T, readonly number[]])[] = [];
    draws.begin([]);
    do {
      const outcome = run();
      if (!distinct.has(outcome.key)) distinct.set(outcome.key, outcome);
      ends.push([outcome, draws.uniformPositions]);
      if (distinct.size > MAX_OUTCOMES || ends.length > MAX_RUNS) {
        throw new Unexplorable(
          `${handler} has too many random outcomes`,
          'Call random() less often, or use splitbrain run instead',
        );
      }
    } while (draws.advance());
    if (ends[0]![1].length > 0 && this.needsProbe(`${handler} ${ends.length}`, distinct.size)) {
      for (const [outcome, positions] of new Set([ends[0]!, ends.at(-1)!])) {
        for (const position of positions) this.probe(handler, outcome, position, run, distinct);
      }
    }
    return [...distinct.values()];
  }

  private needsProbe(site: string, outcomes: number): boolean {
    if (outcomes > 1) return true;
    if (this.isBuiltIn) return false;
    const count = (this.probes.get(site) ?? 0) + 1;
    this.probes.set(site, count);
    return count <= MAX_PROBES || this.sampled.size > 0;
  }

  /**
   * Tries different values for one draw. The search fires timers in every order, so a draw that affects only a timer
   * delay needs no further values.
   */
  private probe<T extends HandlerOutcome>(
    handler: string,
    base: T,
    position: number,
    run: () => T,
    distinct: Map<string, T>,
  ) {
    const varied = GRID.map((value) => {
      this.draws.begin(base.draws.with(position, value));
      return run();
    });
    const choices = new Set(varied.map(({ key }) => key)).size;
    const isDelay = choices === 1 && varied.some(({ delays }) => delays !== base.delays);
    if (choices > MAX_CHOICES || !(isDelay || this.isBuiltIn)) this.sampled.add(handler);
    if (choices > MAX_CHOICES) return;
    for (const outcome of varied) if (!distinct.has(outcome.key)) distinct.set(outcome.key, outcome);
  }
}
