import { span } from '../words.js';
import * as state from './state.js';

const { animation, moment, playing } = state;

/** A headline with more characters than this is set smaller, and may wrap. */
const LONG = 44;

/** Shows a one-sentence subtitle for the current moment. */
export function Caption() {
  const now = state.chapter.value;
  const next = state.nextChapter.value;
  const { timeUs } = moment.value;
  return (
    <div class={`caption ${now?.tone ?? 'plain'}`} aria-live={playing.value ? 'off' : 'polite'}>
      <strong class={now !== null && now.text.length > LONG ? 'long' : ''}>
        {now === null ? 'The run begins' : now.text}
      </strong>
      <span>{now === null ? animation.value!.about : now.note}</span>
      <small>
        {now !== null && timeUs > now.timeUs && <span>{span(timeUs - now.timeUs)} ago</span>}
        {next !== null && (
          <button type="button" onClick={() => state.jump(1)}>
            next in {span(next.timeUs - timeUs)} ›
          </button>
        )}
      </small>
    </div>
  );
}
