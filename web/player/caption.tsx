import { epochInWords, valueAt } from '../animation.ts';
import { canAct } from '../branch/branch.ts';
import { leadershipOf } from '../cluster/headlines.ts';
import { span } from '../words.ts';
import * as state from './state.ts';
import { isTouchScreen } from './viewport.ts';

const { animation, moment, playing } = state;

/** Shows one sentence for the current decision, and its reason. */
export function Caption() {
  const { timeUs } = moment.value;
  const now = state.toldChapter.value;
  if (state.isAtLastStop.value) {
    const canGoOn = canAct.value && !animation.value!.violations.some(({ property }) => property === 'exception');
    // A branch has no end, and the page has looked only some way ahead.
    const isOpen = canGoOn && state.branch.value !== null;
    return (
      <div class="caption plain" aria-live="polite">
        <strong>{isOpen ? 'No further decisions in sight' : 'No further decisions in this run'}</strong>
        <span>{outlook(canGoOn, isOpen)}</span>
      </div>
    );
  }
  return (
    <div class={`caption ${now?.tone ?? 'plain'}`} aria-live={playing.value ? 'off' : 'polite'}>
      <strong>{now?.text ?? situation()}</strong>
      <span>{now === null ? invitation() : now.note}</span>
      {now !== null && timeUs - now.timeUs >= animation.value!.latencyUs && (
        <small>{span(timeUs - now.timeUs)} ago</small>
      )}
    </div>
  );
}

/** Describes the cluster before the user has seen a decision. */
function situation(): string {
  const { row, timeUs } = moment.value;
  const shown = animation.value!;
  const isElected = shown.chapters.some((each) => each.kind === 'election' && each.row <= row);
  // A leader can enter a later epoch without an election, so the election's own sentence may be out of date.
  const leadership = isElected ? leadershipOf(shown, row, [...shown.actors.keys()]) : null;
  const leader = shown.actors[leadership?.leader ?? -1];
  if (leader !== undefined) {
    const epoch = valueAt(leader.epoch, row) ?? 0;
    return `${leader.name} is the ${shown.leaderRole}${epoch > 0 ? ` of ${epochInWords(shown, epoch)}` : ''}`;
  }
  const latest = timeUs > 0 || shown.isDetector ? state.chapter.value : null;
  return latest?.text ?? 'The run begins';
}

/** Says what follows the last decision, and how to go on. */
function outlook(canGoOn: boolean, isOpen: boolean): string {
  const routine = isOpen ? 'Play to run further.' : 'Any remaining messages are routine.';
  const { actors } = animation.value!;
  const crashed = actors.find(({ isServer, up }) => isServer && valueAt(up, moment.value.row) === 'down');
  if (crashed === undefined || !canGoOn) return routine;
  return `${routine} ${isTouchScreen() ? 'Tap' : 'Click'} ${crashed.name} to restart it.`;
}

function invitation(): string {
  if (state.lessonTimesUs.value !== null) return animation.value!.about;
  if (isTouchScreen()) return 'Use the buttons below to step through the decisions.';
  return 'Press → for the next decision, or the space bar to play.';
}
