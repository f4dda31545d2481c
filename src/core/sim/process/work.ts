import type { Core } from '../core.ts';
import { SimulationEvent, WORK } from '../events/event.ts';
import { hashName } from '../hash.ts';
import type { Microseconds } from '../message.ts';
import type { Executor } from './executor.ts';
import type { Machine } from './machine.ts';
import { Job, Workload } from './workload.ts';

/** Runs each node's jobs on its workers and queues additional jobs in arrival order. */
export class WorkService {
  private readonly core: Core;
  private readonly executor: Executor;

  constructor(core: Core, executor: Executor) {
    this.core = core;
    this.executor = executor;
  }

  /**
   * Starts or queues a job. Returns false if the job is rejected because all workers are busy and the queue is full.
   */
  take(machine: Machine, name: string, durationUs: Microseconds, argument: unknown): boolean {
    if (!Number.isSafeInteger(durationUs) || durationUs < 0)
      throw new Error(wrongDuration(machine.name, name, durationUs));
    const { workers = 1, queue = Number.POSITIVE_INFINITY } = machine.plan.capacity ?? {};
    machine.work ??= new Workload();
    const { work } = machine;
    if (work.busy >= workers && work.waiting >= queue) return false;
    const job = new Job(name, durationUs, argument);
    if (this.core.hashPayloads) this.core.note({ work: name, durationUs, argument, by: machine.name });
    if (work.busy < workers) {
      this.begin(machine, work, job);
    } else {
      work.queue.push(job);
      work.waiting += 1;
    }
    return true;
  }

  private begin(machine: Machine, work: Workload, job: Job): void {
    const { core } = this;
    work.busy += 1;
    const duration = Math.round(job.durationUs * machine.slowness);
    if (duration > job.durationUs) core.tookEffect('work-slowed');
    core.push(
      new SimulationEvent(core.time + duration, 0, WORK, machine.id, -1, machine.incarnation, false, job, null, null),
    );
  }

  /** Completes a job and starts the next queued one. */
  done(event: SimulationEvent): void {
    const { core } = this;
    const machine = core.machines[event.node]!;
    if (machine.process === null || machine.hasExited || machine.incarnation !== event.incarnation) return;
    if (machine.pauseHolds > 0) {
      machine.backlog.push(event);
      return;
    }
    const { type, argument } = event.message as Job;
    core.count(event, hashName(type));
    core.feeds.onTimeout(machine.id, type);
    const work = machine.work!;
    work.busy -= 1;
    if (work.waiting > 0) {
      work.waiting -= 1;
      this.begin(machine, work, work.queue.shift());
    }
    this.executor.handle(machine, `on${type}Timeout`, argument);
  }
}

function wrongDuration(node: string, job: string, durationUs: unknown): string {
  return `${node} started job ${job} with duration ${String(durationUs)}: expected a non-negative whole number of microseconds`;
}
