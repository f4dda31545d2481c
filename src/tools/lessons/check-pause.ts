import { instant } from '../../core/base/text/quantities.ts';
import { type Block, leavesIn, momentsIn } from './blocks.ts';
import type { LessonProblem } from './check-lesson.ts';
import type { PictureText } from './picture-text.ts';
import { hasWords } from './witness.ts';

/** The number of lines of the picture that an error quotes. */
const QUOTED_LINES = 8;

/**
 * Compares the text before or after a question with the picture that the student sees beside it. The run pauses at the
 * last moment that the text links to.
 *
 * @param times the time of each linked moment of the run
 */
export function checkPause(
  text: readonly Block[],
  times: readonly (number | null)[],
  pictureAt: (timeUs: number) => PictureText,
): readonly LessonProblem[] {
  const claims = leavesIn(text).filter((leaf) => leaf.kind === 'shows');
  const pause = momentsIn(text).at(-1);
  if (pause === undefined) {
    return claims.map(({ line, text }) => ({
      holds: false,
      line,
      text: `[${text}] needs a linked moment at which the run pauses`,
    }));
  }
  const timeUs = times[pause.index] ?? null;
  // A moment that never happens has its own error.
  if (timeUs === null) return [];
  const { lines, unsynced, displayed } = pictureAt(timeUs);
  const when = `at the pause (${instant(timeUs)})`;
  if (claims.length === 0) {
    if (unsynced.length === 0) return [];
    const advice = 'if the text relies on them, check it with (#shows "WORDS")';
    return [
      { holds: true, line: pause.line, text: `${when}, writes of ${unsynced.join(', ')} are not synced; ${advice}` },
    ];
  }
  return claims.flatMap(({ says, line }) =>
    says.split(/\s*;\s*/).map((words): LessonProblem => {
      const wanted = words.split(' ').map(displayed).join(' ');
      if (lines.some((shown) => hasWords(shown, wanted)))
        return { holds: true, line, text: `${when}, the picture shows "${words}"` };
      const [subject] = words.split(' ');
      const related = lines.filter((shown) => shown.startsWith(`${subject} `));
      const quoted = (related.length > 0 ? related : lines).slice(0, QUOTED_LINES);
      return {
        holds: false,
        line,
        text: [`${when}, the picture does not show "${words}". It shows:`, ...quoted].join('\n    '),
      };
    }),
  );
}
