import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Capacity } from '../../../src/core/sim/node-plan.ts';
import { id, type Script, Stage } from './harness.ts';

interface Job {
  readonly at: number;
  readonly duration: number;
}

/** Returns a node's log: `time job` for a finished job, and `time job refused` if the queue was full. */
function worked(jobs: readonly Job[], capacity: Capacity, world: (stage: Stage) => void = () => {}): readonly string[] {
  const done: string[] = [];
  const script: Script = {
    start: (host) => {
      for (const [index, { at }] of jobs.entries()) host.setTimer('B', at, index);
    },
    timeout: (host, timer, argument) => {
      const index = argument as number;
      if (timer === 'A') done.push(`${host.now()} ${index}`);
      else if (!host.work('A', jobs[index]!.duration, index)) done.push(`${host.now()} ${index} refused`);
    },
  };
  const stage = new Stage({ servers: 1, capacity, script: () => script });
  world(stage);
  stage.run(1e9);
  return done;
}

/** A reference implementation, in which each job takes the first worker to become free. */
function expected(jobs: readonly Job[], workers: number, queue: number): readonly string[] {
  const freeAt = new Array<number>(workers).fill(0);
  const begins: number[] = [];
  const lines: string[] = [];
  const order = jobs.map((job, index) => ({ ...job, index })).sort((a, b) => a.at - b.at);
  for (const { at, duration, index } of order) {
    if (freeAt.every((free) => free > at) && begins.filter((begin) => begin > at).length >= queue) {
      lines.push(`${at} ${index} refused`);
      continue;
    }
    const first = freeAt.indexOf(Math.min(...freeAt));
    const begin = Math.max(at, freeAt[first]!);
    begins.push(begin);
    freeAt[first] = begin + duration;
    lines.push(`${begin + duration} ${index}`);
  }
  return lines.sort();
}

describe('work', () => {
  it('is run by the workers in arrival order, and rejected if the queue is full', async () => {
    // Each job has a unique offset within a millisecond, because the order of simultaneous events is up to the kernel.
    const thousands = fc.integer({ min: 0, max: 30 }).map((count) => 1000 * count);
    const jobs = fc
      .array(fc.record({ at: thousands, duration: thousands.map((duration) => duration + 1000) }), { maxLength: 25 })
      .map((given) => given.map(({ at, duration }, index) => ({ at: at + index + 1, duration })));
    await fc.assert(
      fc.property(jobs, fc.integer({ min: 1, max: 4 }), fc.integer({ min: 0, max: 5 }), (given, workers, queue) => {
        expect([...worked(given, { workers, queue })].sort()).toEqual(expected(given, workers, queue));
      }),
      { numRuns: 300, seed: 42 },
    );
  });

  it('runs one job at a time with an unbounded queue by default', () => {
    const jobs = [1, 1, 1].map((at) => ({ at, duration: 100 }));
    expect(worked(jobs, {})).toEqual(['101 0', '201 1', '301 2']);
  });

  it('takes longer if it starts on a slow node', () => {
    const jobs = [1, 500].map((at) => ({ at, duration: 100 }));
    const slowed = worked(jobs, {}, ({ simulation }) => simulation.hardware.slowNode(id(0), 3));
    expect(slowed).toEqual(['301 0', '800 1']);
    const over = worked(jobs, {}, (stage) => {
      stage.simulation.hardware.slowNode(id(0), 3);
      stage.at(400, () => stage.simulation.hardware.endSlowNode(id(0), 3));
    });
    expect(over).toEqual(['301 0', '600 1']);
  });

  it('is lost in a crash and delayed by a pause', () => {
    const jobs = [1, 1].map((at) => ({ at, duration: 100 }));
    const crashed = worked(jobs, {}, (stage) => stage.at(50, () => stage.simulation.crash(id(0))));
    expect(crashed).toEqual([]);
    const paused = worked(jobs, {}, (stage) =>
      stage.at(50, () => stage.simulation.pause(id(0))).at(700, () => stage.simulation.resume(id(0))),
    );
    expect(paused).toEqual(['700 0', '800 1']);
  });

  it('must take a whole number of microseconds', () => {
    expect(() => worked([{ at: 1, duration: 0.5 }], {})).toThrow(
      'n1 started job A with duration 0.5: expected a non-negative whole number',
    );
  });
});
