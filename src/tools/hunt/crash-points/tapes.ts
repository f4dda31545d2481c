// Records the native programs of a run once, so that the attempts at its points need not execute them up to the fault.
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Tape } from '../../../core/sim/process/tape.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';

/** The memory for the tapes of one run. */
export const MOST_TAPE_BYTES = 64 * 2 ** 20;
/** The average memory for a request or an answer, without its data. */
const ITEM_BYTES = 32;

/** The tapes of one run. */
export class RunTapes {
  bytes = 0;
  private readonly recorders: Recorder[] = [];

  record(simulation: Simulation): void {
    simulation.programs.nextTape = (node) => {
      const recorder = new Recorder(this, simulation.nameOf(node), simulation.now());
      this.recorders.push(recorder);
      return recorder;
    };
  }

  /**
   * Returns the playback for a fault on a node, or null if there is nothing to play.
   *
   * @param survives whether the processes continue after the fault, so that they must be real
   */
  playbackUntil(node: string, timeUs: Microseconds, survives: boolean): Playback | null {
    const started = this.recorders.filter((each) => each.node === node && each.startUs <= timeUs);
    const tapes = (survives ? started.slice(0, -1) : started).map(({ items }) => items);
    return tapes.some(Boolean) ? new Playback(node, tapes) : null;
  }
}

class Recorder implements Tape {
  readonly node: string;
  readonly startUs: Microseconds;
  /** The requests and answers in order, or null if the tape has been abandoned. */
  items: unknown[] | null = [];
  private readonly run: RunTapes;
  private bytes = 0;

  constructor(run: RunTapes, node: string, startUs: Microseconds) {
    this.run = run;
    this.node = node;
    this.startUs = startUs;
  }

  request(value: unknown): void {
    this.add(value);
  }

  answer<Answer>(ask: () => Answer): Answer {
    try {
      return this.add(ask());
    } catch (error) {
      this.abandon();
      throw error;
    }
  }

  abandon(): void {
    this.items = null;
    this.count(-this.bytes);
  }

  private add<Item>(item: Item): Item {
    if (this.items === null) return item;
    this.items.push(item);
    this.count(ITEM_BYTES + (item instanceof Uint8Array ? item.length : 0));
    if (this.run.bytes > MOST_TAPE_BYTES) this.abandon();
    return item;
  }

  private count(bytes: number): void {
    this.bytes += bytes;
    this.run.bytes += bytes;
  }
}

/** Plays the first incarnations of one node. */
export class Playback {
  /** Whether a run has made a request that its tape does not have. The result of that run means nothing. */
  hasDiverged = false;
  private readonly node: string;
  private readonly tapes: readonly Recorder['items'][];

  constructor(node: string, tapes: Playback['tapes']) {
    this.node = node;
    this.tapes = tapes;
  }

  play(simulation: Simulation): void {
    const remaining = [...this.tapes];
    simulation.programs.nextTape = (node: NodeId) => {
      const items = simulation.nameOf(node) === this.node && remaining.shift();
      return items ? new Player(this, items) : null;
    };
  }
}

class Player implements Tape {
  private readonly playback: Playback;
  private readonly items: readonly unknown[];
  private position = 0;

  constructor(playback: Playback, items: readonly unknown[]) {
    this.playback = playback;
    this.items = items;
  }

  request(value: unknown): void {
    if (this.playback.hasDiverged || this.items[this.position++] !== value) this.abandon();
  }

  answer<Answer>(): Answer {
    return this.items[this.position++] as Answer;
  }

  abandon(): void {
    this.playback.hasDiverged = true;
    throw new Error('the run differs from its tape');
  }
}
