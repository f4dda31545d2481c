import type { TraceRow } from '../../core/runner/result.js';
import { keyMoments, type SummaryPart } from '../narration/summary.js';
import type { TraceSetting } from '../traces/trace-setting.js';
import { ballotSlide } from './ballots.js';
import { logStateOf } from './log-state.js';
import { logSlide, MOST_ENTRIES } from './logs.js';
import { messageSlides } from './messages.js';
import { storyOf } from './story.js';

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
