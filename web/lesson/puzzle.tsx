import { useLayoutEffect } from 'preact/hooks';
import { plural } from '../../src/report/terminal/text.ts';
import type { Puzzle } from '../../src/tools/lessons/lesson.ts';
import { restartPuzzle } from '../branch/branch.ts';
import { SteeringPanel } from '../branch/panel.tsx';
import { SaveSchedule } from '../branch/save.tsx';
import { Stage } from '../branch/stage.tsx';
import type { Steered } from '../branch/steered.ts';
import { Caption } from '../player/caption.tsx';
import { Stepping, Undo } from '../player/controls.tsx';
import { hasPanels, Panels } from '../player/panels.tsx';
import { branch, moment, problems } from '../player/state.ts';
import { TimeBar } from '../player/time-bar.tsx';
import { keepAttempt, solve } from './course.ts';

function solves({ animation, isReached }: Steered, { verb, target }: Puzzle['goal']): boolean {
  return verb === 'reach' ? isReached : animation.violations.some(({ property }) => property === target);
}

/** The goal, the hint and the result of a puzzle. The student works on the stage next to it. */
export function PuzzleTask({ puzzle: { goal, hint } }: { readonly puzzle: Puzzle }) {
  const { verb, target } = goal;
  const steered = branch.value?.steered;
  const isSolved = steered !== undefined && solves(steered, goal);
  const done = verb === 'reach' ? 'reached' : 'violated';
  const commands = steered?.played ?? [];
  // Layout effects store the work before the student sees it, and so before any reload.
  useLayoutEffect(() => {
    if (isSolved) solve(commands.join('\n'));
  }, [isSolved]);
  useLayoutEffect(() => {
    if (steered !== undefined) keepAttempt(commands.join('\n'));
  }, [steered]);
  return (
    <div class="puzzle">
      <p class={isSolved ? 'mark pass' : 'mark'} role="status">
        {isSolved ? `✔ Solved in ${plural(commands.length, 'step')}: you ${done} ` : `Your goal is to ${verb} `}
        <code>{target}</code>.
      </p>
      {!isSolved && (
        <details>
          <summary>Hint</summary>
          <p>{hint}</p>
        </details>
      )}
    </div>
  );
}

/**
 * Describes a state that a student could take for the end of the puzzle. A timer, a crash or a new request may still
 * lead to the goal.
 */
function setbackIn({ animation, position, played }: Steered, { verb, target }: Puzzle['goal']): string | null {
  const [other] = animation.violations;
  if (other !== undefined) return `you violated ${other.property}, which is not the goal.`;
  if (played.at(-1) !== 'flush' || position.inFlight > 0) return null;
  return `no message is left, and ${target} ${verb === 'reach' ? 'was not reached' : 'still holds'}.`;
}

/** Stands next to the buttons that steer, because a phone does not show the lesson's text at the same time. */
function Attempt({ steered, goal }: { readonly steered: Steered; readonly goal: Puzzle['goal'] }) {
  const setback = solves(steered, goal) ? null : setbackIn(steered, goal);
  return (
    <div class="attempt">
      <button type="button" disabled={steered.played.length === 0} onClick={restartPuzzle}>
        Start again
      </button>
      <p class="fail" role="status">
        {setback !== null && `✖ Not solved: ${setback} Start again, or go on from here.`}
      </p>
    </div>
  );
}

/** The violation that solves a puzzle is the student's success, so it is not shown as a failure. */
function PuzzleCaption({ steered, goal }: { readonly steered: Steered; readonly goal: Puzzle['goal'] }) {
  const violation = steered.animation.violations.find(({ property }) => property === goal.target);
  if (violation === undefined || moment.value.timeUs < violation.timeUs) return <Caption />;
  return (
    <div class="caption solved" aria-live="polite">
      <strong>
        ✔ Goal achieved: {goal.verb} {goal.target}
      </strong>
      <span>{violation.message}</span>
    </div>
  );
}

/** The stage of a puzzle, on which nothing happens unless the student chooses it. */
export function PuzzleRun({ puzzle: { goal } }: { readonly puzzle: Puzzle }) {
  if (branch.value === null) return <section class="run empty">{problems.value.join('\n') || 'Simulating …'}</section>;
  return (
    <section class={hasPanels() ? 'run by-hand logs' : 'run by-hand'} aria-label="The run">
      <PuzzleCaption steered={branch.value.steered} goal={goal} />
      <Stage />
      {hasPanels() && <Panels />}
      <div class="side">
        <SteeringPanel />
        <Attempt steered={branch.value.steered} goal={goal} />
      </div>
      <div class="controls" role="toolbar" aria-label="Player">
        <Stepping />
        <TimeBar />
        <Undo />
        <SaveSchedule />
      </div>
    </section>
  );
}
