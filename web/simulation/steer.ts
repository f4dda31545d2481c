import { CommandError, HandsOnSession, takeoverAt } from '../../src/explorer/interactive/hands-on.js';
import { artifactOf } from '../../src/platform/formats/artifact-document.js';
import type { PicturedMessage } from '../../src/protocols/kit/picture.js';
import { contentOf } from '../../src/report/counterexample/message-fields.js';
import { notationOf } from '../../src/report/counterexample/notation.js';
import { hitInWords } from '../../src/report/faults-in-words.js';
import { inNotation } from '../../src/report/hands-on.js';
import { outcomeOfSchedule } from '../../src/report/page/outcome.js';
import { resultOfSeed } from '../../src/runner/sweep/sweep.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import type { Animation } from '../animation.js';
import type { Steered, SteerRequest } from '../hands-on/steered.js';
import { Recorder } from './record.js';
import { detailsOf, type Kept } from './timeline.js';

/** The number of events that are described after a command. */
const MAX_EFFECTS = 8;

/**
 * Plays a hands-on session from the start of its run. Nothing is kept between calls, because the checks at the end of a
 * run can be made only once, and because an undo must start again anyway.
 */
export function steer(scenario: Scenario, { order, from, setup, commands }: SteerRequest): Steered {
  const { seed, strict, file, text } = order;
  const at = { seed, strict, atUs: from.atUs };
  const takeover = 'rows' in from ? takeoverAt(scenario, at, from.rows) : { ...at, events: from.events };
  const session = new HandsOnSession(scenario, takeover);
  const { player } = session;
  const recorder = new Recorder(session.scenario, seed, strict, [], player.run);
  player.onEvent = () => recorder.follow();
  player.start();
  for (const command of setup) session.execute(command);
  let [played, firstRow] = [0, recorder.seen];
  let refusal: string | null = null;
  for (const command of commands) {
    const before = recorder.seen;
    try {
      session.execute(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      refusal = `Cannot ${command}. ${error.message}`;
      break;
    }
    [played, firstRow] = [played + 1, before];
  }
  const plain = session.position();
  const position = inNotation(plain, notationOf(scenario));
  player.finish();
  const result = player.run.result();
  const { animation, kept } = recorder.develop({ endUs: player.now, isWhole: false });
  const artifact = {
    ...artifactOf(scenario, { file, text }, result, strict),
    kind: 'schedule',
    schedule: session.schedule,
  };
  return {
    takeover,
    played,
    refusal,
    animation: { ...stillOf(animation), ...outcomeOfSchedule(result, resultOfSeed(session.scenario, result)) },
    position,
    labels: position.messages.map(({ content }, index) => ({
      ...recorder.cluster.painter.message(plain.messages[index]!.content as PicturedMessage),
      fields: contentOf({ message: content }) ?? '',
    })),
    faults: position.faults.map(({ verb, nodes, cut }) => hitInWords(verb, nodes, cut)),
    effects: effectsOf(kept, firstRow),
    artifact: `${JSON.stringify(artifact, null, 2)}\n`,
  };
}

/** Prefers notable events, and otherwise describes the messages and writes. */
function effectsOf(kept: Kept, firstRow: number): Steered['effects'] {
  const { marks } = kept.setting.protocol;
  const all = detailsOf(kept, firstRow, kept.rows.length).map((line, index) => {
    const { kind, name } = kept.rows[firstRow + index]!;
    return kind === 'mark' && Object.hasOwn(marks, String(name))
      ? { ...line, text: `· ${marks[String(name)]}`, note: null }
      : line;
  });
  const notable = all.filter(
    ({ tone }, index) => tone !== 'dim' || CLIENT_EVENTS.has(kept.rows[firstRow + index]!.kind),
  );
  return (notable.length > 0 ? notable : all.map((row) => ({ ...row, note: null }))).slice(-MAX_EFFECTS);
}

const CLIENT_EVENTS: ReadonlySet<string> = new Set(['invoke', 'ok', 'fail']);

/**
 * Adapts a recording to a still picture of its last moment. The board draws the messages itself. Animations last a few
 * message latencies, so the latency is set to 1 µs to end them just after the last event.
 */
function stillOf(animation: Animation): Animation {
  const untilUs = animation.untilUs + 5;
  const messages = { ...animation.messages, sentUs: new Float64Array() };
  return { ...animation, messages, chapters: [], latencyUs: 1, untilUs, endUs: untilUs };
}
