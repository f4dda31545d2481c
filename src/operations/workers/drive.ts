import type { Turn } from '../../core/runner/turns.ts';
import { hasRoom } from '../../io/v8.ts';
import type { JobEnd, StopCause } from '../jobs/job.ts';
import type { Subject } from '../jobs/subject.ts';
import type { AnyJob, NamedJob, UpdateOf } from './named-job.ts';

/** The maximum time for which a job delays signals, timers and messages, provided that the job yields frequently. */
const SLICE_MS = 20;

/** Options for running a job, either in the calling thread or on a worker. */
export interface JobOptions<Named extends NamedJob> {
  /** @internal Puts the job ahead of those that are waiting. */
  readonly isUrgent?: boolean;
  readonly signal?: AbortSignal | undefined;
  /** Called with each update, and with the worker's resident memory in bytes (0 if unknown). */
  readonly onUpdate?: (update: UpdateOf<Named>, bytes: number) => void;
  /**
   * Stops the job with the cause `memory` when its process uses this many bytes, or when the heap is nearly full. If
   * this limit is omitted, a worker may use its whole heap, and is lost if it runs out of memory. A job in the calling
   * thread always stops before the heap is full.
   */
  readonly maxBytes?: number;
  /** How long a worker may take to react to `signal` before it is killed. Default: one second. */
  readonly graceMs?: number;
}

export interface Driver {
  readonly isAborted: () => boolean;
  readonly maxBytes: number | undefined;
  readonly onTurn?: (turn: Turn) => void;
  readonly onUpdate: (update: object) => void | Promise<void>;
}

/**
 * Runs a job in this thread, and returns to the event loop regularly. Both the calling thread and the workers use this
 * function.
 */
export async function drive(
  { load }: NamedJob,
  subject: Subject | null,
  input: unknown,
  { isAborted, maxBytes, onTurn, onUpdate }: Driver,
): Promise<JobEnd<unknown>> {
  const job = (await load(subject, input)) as AnyJob;
  if (isAborted()) return { kind: 'stopped', cause: 'aborted', started: false };
  const control = {
    stop: null as StopCause | null,
    beat: (turn: Turn) => onTurn?.(turn),
    report: (update: object) => void onUpdate(update),
  };
  const steps = job(subject, input, control);
  onTurn?.('events');
  for (let sinceMs = performance.now(); ;) {
    const step = steps.next();
    const { done, value } = step instanceof Promise ? await step : step;
    if (done) return { kind: 'done', result: value };
    if (typeof value !== 'string') {
      await onUpdate(value);
      continue;
    }
    if (control.stop !== null) {
      // Runs the job's `finally` blocks, which stop the programs that it started.
      await steps.return(undefined);
      return { kind: 'stopped', cause: control.stop, started: true };
    }
    onTurn?.(value);
    if (performance.now() - sinceMs < SLICE_MS) continue;
    await nextTurn();
    if (isAborted()) control.stop = 'aborted';
    else if (maxBytes !== undefined && !hasRoom(maxBytes)) control.stop = 'memory';
    sinceMs = performance.now();
  }
}

export function nextTurn(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
