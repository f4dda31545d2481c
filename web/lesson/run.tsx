import { signal } from '@preact/signals';
import { describeCommand } from '../../src/protocols/kit/picture-labels.js';
import { countUpTo, valueAt } from '../animation.js';
import { Caption } from '../player/caption.js';
import { Position } from '../player/controls.js';
import { Icon } from '../player/icon.js';
import { Panels } from '../player/panels.js';
import { Picture } from '../player/pictures/canvas.js';
import { drawLanes } from '../player/pictures/lanes.js';
import { drawStage } from '../player/pictures/stage.js';
import { hasTable } from '../player/pictures/table.js';
import { toggle } from '../player/playback.js';
import { pickEvent, zoom } from '../player/pointing.js';
import * as state from '../player/state.js';
import { step } from './course.js';

const { animation, moment, playing } = state;

/** The student's choice, which overrides that of each step. */
const wantsTimelines = signal<boolean | null>(null);

/** Shows the run next to the lesson text. */
export function Run() {
  const shown = animation.value;
  if (shown === null) return <section class="run empty">{state.problems.value.join('\n') || 'Simulating …'}</section>;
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
        <Picture label="The cluster at the current time, as described in the caption above" draw={drawStage} />
      </div>
      {hasPanels && <Panels />}
      <div class="lanes">
        <Picture label="Messages over time" draw={drawLanes} onPoint={pickEvent} onWheel={zoom} />
      </div>
      <div class="controls" role="toolbar" aria-label="Player">
        <button
          type="button"
          aria-label="Previous event"
          onClick={() => state.goToStep(state.stepOf(moment.value.row) - 1)}
        >
          ‹
        </button>
        <button type="button" class="play" aria-label={playing.value ? 'Pause' : 'Play'} onClick={toggle}>
          <Icon path={playing.value ? 'M4 3h3v10H4zM9 3h3v10H9z' : 'M4 2l9 6-9 6z'} />
        </button>
        <button
          type="button"
          aria-label="Next event"
          onClick={() => state.goToStep(state.stepOf(moment.value.row) + 1)}
        >
          ›
        </button>
        <output>{(moment.value.timeUs / 1e6).toFixed(3)} s</output>
        <Position />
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
