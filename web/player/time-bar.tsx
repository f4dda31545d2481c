import { useComputed } from '@preact/signals';
import { instant } from '../../src/core/base/text/quantities.ts';
import type { Animation } from '../animation.ts';
import * as state from './state.ts';

const { animation, moment } = state;

interface Mark {
  readonly kind: 'fault' | 'election' | 'violation';
  readonly timeUs: number;
}

const SIGNS = { fault: '▲', election: '★', violation: '✖' } as const;
/** Marks of one kind that are closer than this fraction of the bar are drawn as one. */
const CLOSEST = 0.01;

function marksOf({ faults, actors, time, chapters, violations, endUs }: Animation): readonly Mark[] {
  // A crash by hand or in a schedule is not one of the scenario's faults.
  const crashesUs = actors.flatMap(({ up, isServer }) =>
    up.at.filter((_, at) => isServer && at > 0 && up.values[at] === 'down').map((row) => time[row - 1] ?? 0),
  );
  const spaced = (kind: Mark['kind'], timesUs: readonly number[]) => {
    const marks: Mark[] = [];
    for (const timeUs of timesUs.toSorted((a, b) => a - b)) {
      if (marks.length === 0 || timeUs - marks.at(-1)!.timeUs > CLOSEST * endUs) marks.push({ kind, timeUs });
    }
    return marks;
  };
  const electionsUs = chapters.filter(({ kind }) => kind === 'election').map(({ timeUs }) => timeUs);
  return [
    ...spaced('election', electionsUs),
    ...spaced('fault', [...faults.map(({ startUs }) => startUs), ...crashesUs]),
    ...violations.slice(0, 1).map(({ timeUs }): Mark => ({ kind: 'violation', timeUs })),
  ];
}

/** The slider of the time. It marks the faults and the first violation in advance, and an election once it is over. */
export function TimeBar() {
  const marks = useComputed(() => (animation.value === null ? [] : marksOf(animation.value))).value;
  if (animation.value === null) return null;
  const { endUs, missed } = animation.value;
  const { timeUs } = moment.value;
  const percent = (us: number) => `${(100 * Math.min(us, endUs)) / endUs}%`;
  const branchUs = state.branch.value?.steered.start.atUs;
  const isShown = (mark: Mark) => mark.timeUs <= (mark.kind === 'election' ? timeUs : state.horizonUs.value);
  return (
    <>
      <div class="time-bar">
        <div class="track" aria-hidden="true">
          {branchUs !== undefined && <i class="branched" style={{ left: percent(branchUs) }} />}
          <i class="elapsed" style={{ width: percent(timeUs) }} />
          {missed !== undefined && branchUs === undefined && missed.fromUs <= state.horizonUs.value && (
            <i
              class="missed"
              style={{ left: percent(missed.fromUs), width: percent(missed.untilUs - missed.fromUs) }}
            />
          )}
          {marks.filter(isShown).map(({ kind, timeUs: markUs }) => (
            <b key={`${kind} ${markUs}`} class={kind} data-sign={SIGNS[kind]} style={{ left: percent(markUs) }} />
          ))}
        </div>
        <input
          type="range"
          class="position"
          aria-label="Time"
          aria-valuetext={instant(timeUs)}
          min="0"
          max={endUs}
          step="any"
          value={timeUs}
          onInput={(event) => state.show(Math.round(Number(event.currentTarget.value)))}
        />
      </div>
      <output aria-live="off">{instant(timeUs)}</output>
    </>
  );
}
