import { useEffect } from 'preact/hooks';
import type { Puzzle } from '../../src/features/lessons/lesson.js';
import { session, steered } from '../hands-on/session.js';
import { solve } from './course.js';

/** The goal, the hint and the result of a puzzle. The student works on the board next to it. */
export function PuzzleTask({ puzzle: { violate, hint } }: { readonly puzzle: Puzzle }) {
  const isSolved = steered.value?.animation.violations.some(({ property }) => property === violate) === true;
  const commands = session.value?.commands ?? [];
  useEffect(() => {
    if (isSolved) solve(commands.join('\n'));
  }, [isSolved]);
  return (
    <div class="puzzle">
      <p class={isSolved ? 'mark pass' : 'mark'} role="status">
        {isSolved ? `✔ Solved in ${commands.length} steps: you violated ` : 'Your goal is to violate '}
        <code>{violate}</code>.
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
