import type { MeasuredRun, MetricsContext, MetricsDefinition } from '../../../core/metrics/metric.ts';
import { eachOf } from '../../../core/sim/each-of.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';

/** Tracks how long a process has worked. */
class Timesheet {
  /** The time at which the process started working, or null if it is not working. */
  private sinceUs: Microseconds | null = null;
  private workedUs: Microseconds = 0;
  /** The total time that the process had worked when it took each checkpoint. */
  private readonly atCheckpoint = new Map<number, Microseconds>();

  begins(now: Microseconds): void {
    this.sinceUs ??= now;
  }

  stops(now: Microseconds): void {
    this.workedUs = this.worked(now);
    this.sinceUs = null;
  }

  /** Returns the total working time, excluding work that was rolled back. */
  worked(now: Microseconds): Microseconds {
    return this.workedUs + (this.sinceUs === null ? 0 : now - this.sinceUs);
  }

  records(checkpoint: number, now: Microseconds): void {
    this.atCheckpoint.set(checkpoint, this.worked(now));
  }

  /** Rolls back to a checkpoint, and returns the amount of work lost. */
  rollBack(checkpoint: number): Microseconds {
    const then = this.atCheckpoint.get(checkpoint) ?? 0;
    const lost = this.workedUs - then;
    this.workedUs = then;
    return lost;
  }
}

/** Follows the checkpoints and rollbacks of every process. */
class Work implements Listener {
  private readonly world: World;
  private readonly sheets: readonly Timesheet[];
  /** For each process, the time at which its pending checkpoint started and the time at which its recovery started. */
  private readonly recordingUs = new Map<NodeId, Microseconds>();
  private readonly written = new Set<NodeId>();
  private readonly recoveringUs = new Map<NodeId, Microseconds>();
  private readonly checkpointTimes: Microseconds[] = [];
  private readonly restoreTimes: Microseconds[] = [];
  private readonly lost: Microseconds[] = [];

  constructor({ world }: MetricsContext) {
    this.world = world;
    this.sheets = eachOf(world.servers, () => new Timesheet());
  }

  onRole(node: NodeId, { role }: Observations['role']): void {
    const now = this.world.now();
    if (role === 'running') {
      this.sheets[node]!.begins(now);
      const since = this.recoveringUs.get(node);
      if (since !== undefined) this.restoreTimes.push(now - since);
      this.recoveringUs.delete(node);
    } else {
      this.sheets[node]!.stops(now);
      if (role !== 'recovering') return;
      this.recordingUs.delete(node);
      if (!this.recoveringUs.has(node)) this.recoveringUs.set(node, now);
    }
  }

  onCrash(node: NodeId): void {
    this.sheets[node]?.stops(this.world.now());
    this.recordingUs.delete(node);
    this.written.delete(node);
    this.recoveringUs.delete(node);
  }

  onCheckpointRecorded(node: NodeId, { number }: { readonly number: number }): void {
    const now = this.world.now();
    this.sheets[node]!.records(number, now);
    this.recordingUs.set(node, now);
  }

  onMap(node: NodeId, name: string, _number: string | number, value: unknown): void {
    if (name === 'checkpoints' && value !== undefined) this.written.add(node);
  }

  onDurable(node: NodeId): void {
    if (!this.written.delete(node)) return;
    const since = this.recordingUs.get(node);
    if (since !== undefined) this.checkpointTimes.push(this.world.now() - since);
    this.recordingUs.delete(node);
  }

  onCheckpointRestored(node: NodeId, { number }: { readonly number: number }): void {
    this.lost.push(this.sheets[node]!.rollBack(number));
  }

  samples({ endUs }: MeasuredRun) {
    const lasting = this.sheets.reduce((sum, sheet) => sum + sheet.worked(endUs), 0);
    return {
      'checkpoint-time': this.checkpointTimes,
      'restore-time': this.restoreTimes,
      'lost-work': this.lost,
      overhead: [1 - lasting / (endUs * this.sheets.length)],
    };
  }
}

export const checkpointingMetrics: MetricsDefinition = {
  metrics: {
    'checkpoint-time': {
      unit: 'ms',
      about: 'The time from the start of a checkpoint until it is durable.',
      words: ['snapshot-time', 'save-time'],
    },
    'restore-time': {
      unit: 'ms',
      about: 'The time that a rollback takes, from when a process stops or restarts until it resumes work.',
      words: ['load-time', 'resume-time', 'rollback-time'],
    },
    'lost-work': {
      unit: 'ms',
      about:
        'The amount of work that a rollback discards. This work was done after the checkpoint and must be repeated.',
      words: ['rework', 'wasted-work', 'rollback-distance'],
    },
    overhead: {
      unit: 'share',
      about:
        "The fraction of a run's time that is not spent on useful work. Work is useful if it is never rolled back.",
      words: ['waste', 'cost', 'efficiency'],
    },
  },
  create: (context) => new Work(context),
};
