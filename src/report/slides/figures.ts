import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { keyMoments, type SummaryPart } from '../narration/summary.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';
import { ballotSlide } from './ballots.ts';
import { logStateOf } from './log-state.ts';
import { logSlide, MOST_ENTRIES } from './logs.ts';
import { messageSlides } from './messages.ts';
import { storyOf } from './story.ts';

/** An SVG picture of 1280×720 pixels, in which no text is smaller than 14 pixels. */
export interface Figure {
  /** `messages`, then `messages-2` and so on, `logs` or `ballots`. */
  readonly name: string;
  readonly svg: string;
}

/** Draws the key moments of a part of a run, and the logs and ballots at its end if the protocol has them. */
export function figuresOf(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  part: SummaryPart = {},
): readonly Figure[] {
  const captions = keyMoments(trace, setting, part);
  const messages = messageSlides(storyOf(trace, setting, captions, part), setting);
  const logs = logStateOf(trace, setting, part, MOST_ENTRIES);
  const ballots = ballotSlide(trace, setting, part.untilUs ?? trace.at(-1)?.timeUs ?? 0, captions);
  return [
    ...messages.map((svg, index) => ({ name: index === 0 ? 'messages' : `messages-${index + 1}`, svg })),
    ...(logs === null ? [] : [{ name: 'logs', svg: logSlide(setting.name, logs, captions) }]),
    ...(ballots === null ? [] : [{ name: 'ballots', svg: ballots }]),
  ];
}
