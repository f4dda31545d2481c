import { signal } from '@preact/signals';
import { describeCommand } from '../../src/core/protocol/picture-labels.ts';
import { countUpTo, valueAt } from '../animation.ts';
import { Cluster } from '../cluster/cluster.tsx';
import { Caption } from '../player/caption.tsx';
import { Stepping } from '../player/controls.tsx';
import { Panels } from '../player/panels.tsx';
import { Picture } from '../player/pictures/canvas.tsx';
import { drawLanes } from '../player/pictures/lanes.ts';
import { hasTable } from '../player/pictures/table.tsx';
import { pickEvent, zoom } from '../player/pointing.ts';
import { stop } from '../player/simulator.ts';
import * as state from '../player/state.ts';
import { TimeBar } from '../player/time-bar.tsx';
import { step } from './course.ts';

const { animation, playing } = state;

/** The student's choice, which overrides that of each step. */
const wantsTimelines = signal<boolean | null>(null);

function whyNoRun(): string {
  const problems = state.problems.value;
  if (problems.length === 0) return 'No run is shown.';
  // The problems refer to a file that the student does not see.
  if (step().exercise !== null) return 'No run is shown, because the value cannot run. Select Try it to see why.';
  return problems.join('\n');
}

/** A student's value can make the run very long, so its simulation can be stopped. */
function NoRun() {
  if (state.progress.value === null) return <section class="run empty">{whyNoRun()}</section>;
  return (
    <section class="run empty">
      <p>
        Simulating …{' '}
        {step().exercise !== null && (
          <button type="button" onClick={stop}>
            Stop the run
          </button>
        )}
      </p>
    </section>
  );
}

/** Shows the run next to the lesson text. */
export function Run() {
  const shown = animation.value;
  if (shown === null) return <NoRun />;
  // Hide the logs if they hold no more than a new leader's no-op, to leave more room for the other panels.
  const last = countUpTo(shown.time, state.lessonTimesUs.value?.at(-1) ?? shown.endUs);
  const entries = shown.actors.flatMap(
    ({ log }) => log?.cells.flatMap((cell) => log.entries[valueAt(cell ?? undefined, last) ?? -1] ?? []) ?? [],
  );
  const hasLogs = entries.length > 1 || entries.some(({ title }) => title !== describeCommand(null));
  const hasPanels = hasLogs || hasTable(shown);
  const hasTimelines = wantsTimelines.value ?? step().showsTimelines === true;
  return (
    <section
      class={`run ${hasPanels ? 'logs' : ''} ${hasTimelines ? '' : 'no-timelines'} ${playing.value ? 'plays' : ''}`}
      aria-label="The run"
    >
      <Caption />
      <div class="stage">
        <Cluster />
      </div>
      {hasPanels && <Panels />}
      <div class="lanes">
        <Picture label="Messages over time" draw={drawLanes} onPoint={pickEvent} onWheel={zoom} />
      </div>
      <div class="controls" role="toolbar" aria-label="Player">
        <Stepping />
        <TimeBar />
        <button
          type="button"
          class="timelines"
          aria-expanded={hasTimelines}
          onClick={() => {
            wantsTimelines.value = !hasTimelines;
          }}
        >
          Timeline
        </button>
      </div>
    </section>
  );
}
