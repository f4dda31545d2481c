import { describe, expect, it } from 'vitest';
import { TraceRecorder } from '../../../src/core/runner/recording/trace-recorder.ts';
import {
  MAX_NARRATED_ROWS,
  MAX_TRACE_ROWS,
  type TraceWindow,
} from '../../../src/core/runner/recording/trace-window.ts';
import { formatTimeline, plainPainter } from '../../../src/report/index.ts';
import { FakeWorld, id } from '../checkers/fake-world.ts';

/** A leader is elected, then a timer expires every microsecond. */
function recorded(rows: number, untilUs: number | null) {
  const world = new FakeWorld();
  const recorder = new TraceRecorder(world, [], untilUs === null ? null : { untilUs });
  recorder.onObservation(id(0), { kind: 'role', role: 'leader', epoch: 1 });
  for (let row = 1; row < rows; row += 1) {
    world.time = row;
    recorder.onTimeout(id(0), 'Beat');
  }
  return recorder.rows;
}

describe('a trace recorded up to a violation', () => {
  it('is complete for a short run', () => {
    expect(recorded(1000, 10)).toEqual(recorded(1000, null));
  });

  it('keeps the leadership changes after the violation of a long run', () => {
    const world = new FakeWorld();
    const recorder = new TraceRecorder(world, [], { untilUs: 0 });
    world.time = 1;
    for (let row = 0; row <= MAX_TRACE_ROWS; row += 1) recorder.onTimeout(id(0), 'Beat');
    expect(recorder.length).toBe(0);
    recorder.onObservation(id(0), { kind: 'role', role: 'leader', epoch: 1 });
    expect(recorder.rows).toMatchObject([{ kind: 'role' }]);
  });

  it('keeps the recent events and the leadership changes of a long run', () => {
    const moment = 2 * MAX_NARRATED_ROWS;
    const rows = recorded(2 * MAX_TRACE_ROWS, moment);
    expect(rows).toHaveLength(MAX_NARRATED_ROWS + 1);
    expect(rows[0]).toMatchObject({ kind: 'role', role: 'leader' });
    expect([rows[1]!.timeUs, rows.at(-1)!.timeUs]).toEqual([moment - MAX_NARRATED_ROWS + 1, moment]);
  });
});

describe('a trace that skips the rows before its window', () => {
  /** A timer expires every microsecond until `quietFromUs`. */
  function recorder(quietFromUs: number, window: TraceWindow) {
    const world = new FakeWorld();
    const trace = new TraceRecorder(world, [], window);
    for (world.time = 1; world.time < quietFromUs; world.time += 1) trace.onTimeout(id(0), 'Beat');
    return trace;
  }
  const timesOf = ({ rows }: TraceRecorder) => rows.map(({ timeUs }) => timeUs).join();
  const untilUs = 2 * MAX_TRACE_ROWS;

  it('has the same rows, and records few others', () => {
    const estimated = recorder(untilUs, { untilUs, fromUs: 'estimated' });
    expect(estimated.missingFromUs).toBeNull();
    expect(estimated.length).toBeLessThan(2 * MAX_NARRATED_ROWS);
    expect(timesOf(estimated) === timesOf(recorder(untilUs, { untilUs }))).toBe(true);
  });

  it.each([MAX_TRACE_ROWS / 2, untilUs - MAX_NARRATED_ROWS])('says where to begin if the rows end at %i', (endUs) => {
    const { missingFromUs } = recorder(endUs, { untilUs, fromUs: 'estimated' });
    expect(missingFromUs).not.toBeNull();
    const again = recorder(endUs, { untilUs, fromUs: missingFromUs! });
    expect(again.missingFromUs).toBeNull();
    expect(timesOf(again) === timesOf(recorder(endUs, { untilUs }))).toBe(true);
  });
});

describe('an observation with the same field names as a trace row', () => {
  const world = new FakeWorld();
  const recorder = new TraceRecorder(world, []);
  recorder.onObservation(id(0), { kind: 'ring:took', node: 2, timeUs: 7, observed: 'x' });
  recorder.onObservation(id(0), { kind: 'ring:gave', node: [2], to: 1 });

  it('keeps both its own fields and those of the row', () => {
    expect(recorder.rows).toEqual([
      { timeUs: 0, kind: 'ring:took', node: 'n1', observed: { node: 2, timeUs: 7, observed: 'x' } },
      { timeUs: 0, kind: 'ring:gave', node: 'n1', observed: { node: [2] }, to: 1 },
    ]);
  });

  it('is printed in full', () => {
    const story = formatTimeline(recorder.rows, { painter: plainPainter, columns: 100 });
    expect(story).toMatch(/n1 .*ring took +node 2 timeUs 7 observed x\n.*n1 .*ring gave +node \[2\] to 1/);
  });
});
