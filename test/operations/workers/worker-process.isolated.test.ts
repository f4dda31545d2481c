import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { SAMPLES_FD } from '../../../src/operations/workers/heartbeat.ts';
import type { Response } from '../../../src/operations/workers/messages.ts';
import { WorkerProcess } from '../../../src/operations/workers/process.ts';

const GRACE_MS = 5000;
const PHASE_OF_EVENTS = 1;

afterEach(() => vi.restoreAllMocks());

/** A worker that is asked to stop during a turn. The test supplies its clock and its child's samples. */
function stoppedWorker() {
  const samples = new EventEmitter();
  const child = Object.assign(new EventEmitter(), { stdio: { [SAMPLES_FD]: samples } });
  vi.spyOn(childProcess, 'fork').mockReturnValue(child as never);
  const clock = vi.spyOn(performance, 'now');
  const responses: Response[] = [];
  const worker = new WorkerProcess({}, (response) => responses.push(response));
  const computeUntil = (ms: number) => {
    clock.mockReturnValue(ms);
    samples.emit('data', `${JSON.stringify([1, PHASE_OF_EVENTS, ms * 1000, 0])}\n`);
  };
  computeUntil(0);
  worker.stop(GRACE_MS, true);
  return { worker, child, responses, computeUntil };
}

describe("a stopping worker with a user's code", () => {
  it('keeps its result if a long turn ends within the grace time', () => {
    const { worker, child, responses, computeUntil } = stoppedWorker();
    const done = { kind: 'end', end: { kind: 'done', result: null } };
    computeUntil(GRACE_MS - 1);
    child.emit('message', done);
    expect(responses).toEqual([done]);
    expect(worker.isAlive).toBe(true);
  });

  it('is lost if its handler outlasts the grace time', () => {
    const { worker, responses, computeUntil } = stoppedWorker();
    computeUntil(GRACE_MS);
    const reason = 'a handler had not returned when the run was stopped';
    expect(responses).toMatchObject([{ end: { kind: 'lost', reason } }]);
    expect(worker.isAlive).toBe(false);
  });
});
