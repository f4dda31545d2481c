import { useSignal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { type Exercise, solved } from '../../src/tools/lessons/lesson.ts';
import { orderOf } from '../player/order.ts';
import { animation } from '../player/state.ts';
import { useSweep } from '../player/use-sweep.ts';
import { Preformatted } from '../preformatted.tsx';
import type { SweepOutcome } from '../simulation/sweep.ts';
import { enteredValue, keepAttempt, ownProtocol, shownValue, showValue, solve } from './course.ts';

/** The line that the student edits, and the result for its current value. */
export function ExerciseTask({ exercise }: { readonly exercise: Exercise }) {
  const value = useSignal(enteredValue(exercise));
  const text = solved(exercise, value.value);
  const { progress, outcome, start, stop } = useSweep(orderOf(text, 1, [], ownProtocol()));
  // A layout effect stores the solution before the student sees the mark, and so before any reload.
  useLayoutEffect(() => {
    if (outcome === null || !('mark' in outcome)) return;
    const { isSolved, seed, variant } = outcome.mark;
    if (isSolved) solve(value.value);
    showValue(value.value, seed, variant);
  }, [outcome]);
  return (
    <form
      class="exercise"
      onSubmit={(event) => {
        event.preventDefault();
        start();
      }}
    >
      <label>
        <code>{exercise.head.trim()}</code>
        <input
          value={value.value}
          spellcheck={false}
          autocapitalize="off"
          onInput={(event) => {
            value.value = event.currentTarget.value;
            keepAttempt(value.value);
          }}
        />
      </label>
      <button type="submit" class="go" disabled={progress !== null}>
        {progress === null ? 'Try it' : `Running … ${Math.round(progress * 100)} %`}
      </button>
      {progress !== null && (
        <button type="button" onClick={stop}>
          Stop
        </button>
      )}
      <div role="status">
        {outcome !== null && <Result outcome={outcome} value={value.value} />}
        {animation.value !== null && shownValue.value !== value.value && (
          <p class="shown-value">
            The player shows the run for <code>{shownValue.value}</code>.
          </p>
        )}
      </div>
      <Preformatted>
        {text.split('\n').map((line, index) => (
          <div key={index} class={index === exercise.open ? 'open' : ''}>
            {line}
          </div>
        ))}
      </Preformatted>
    </form>
  );
}

function Result({ outcome, value }: { readonly outcome: SweepOutcome; readonly value: string }) {
  if ('problems' in outcome) return <p class="mark fail">✖ {outcome.firstProblem}</p>;
  const { isSolved, feedback, seed, variant } = outcome.mark;
  if (isSolved) return <p class="mark pass">✔ Solved. {feedback}</p>;
  return (
    <p class="mark fail">
      ✖ Not yet: {feedback}
      {seed !== null && (
        <button type="button" onClick={() => showValue(value, seed, variant)}>
          Show seed {seed}
        </button>
      )}
    </p>
  );
}
