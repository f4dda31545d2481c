import { resultOfSeed } from '../../src/core/runner/sweep/sweep.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import type { ScheduleFile } from '../../src/report/page/opening.ts';
import { outcomeOfSchedule } from '../../src/report/page/outcome.ts';
import { replayFileCommand } from '../../src/report/reproduce.ts';
import { scheduledScenario } from '../../src/tools/explore/explored-scenario.ts';
import { SchedulePlayer } from '../../src/tools/explore/replay/play.ts';
import { type Recorded, Recorder } from './record.ts';

/** Executes a saved schedule, and records it for the player. */
export function recordSchedule(written: Scenario, schedule: ScheduleFile): Recorded {
  const scenario = scheduledScenario(written, schedule);
  const player = new SchedulePlayer(scenario, schedule, { steps: schedule.steps.length, record: true });
  const { seed = 0, strict = true } = schedule.takeover ?? {};
  const recorder = new Recorder(scenario, seed, strict, [], player.run);
  player.onEvent = () => recorder.follow();
  player.start();
  for (const step of schedule.steps) player.take(step);
  player.finish();
  recorder.follow();
  const result = player.run.result();
  const { animation, kept } = recorder.develop({ endUs: player.now, isWhole: false });
  return {
    animation: {
      ...animation,
      ...outcomeOfSchedule(result, resultOfSeed(scenario, result)),
      command: replayFileCommand(schedule.file),
      untilUs: animation.endUs,
      // A schedule has no settle phase, and its faults cannot be moved.
      settleUs: animation.endUs,
      faults: animation.faults.map((fault) => ({ ...fault, entry: null })),
    },
    kept: { ...kept, isSchedule: true },
  };
}
