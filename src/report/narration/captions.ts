import { printable } from '../../core/base/text/display.ts';
import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import { wordsOf } from '../counterexample/counterexample.ts';
import { notationOf } from '../counterexample/notation.ts';
import { TraceContext } from '../counterexample/trace-context.ts';
import { isWorkedExample, type TraceSetting } from '../traces/trace-setting.ts';
import type { Caption, Draft, Topic } from './caption.ts';
import { chosenValues, doubts, logs } from './decisions.ts';
import { drops } from './drops.ts';
import { ExplainedCaptions } from './explained-captions.ts';
import { faults } from './faults.ts';
import { leadership } from './leadership.ts';
import { normalSteps } from './normal-steps.ts';
import { outages } from './outages.ts';
import { suspicions } from './suspicions.ts';

/** Describes each coverage mark when the run first reaches it, or in a worked example, when each node does. */
const marks: Topic = (narration) => {
  const { protocol } = narration;
  const isPerNode = isWorkedExample(narration);
  const reached = new Set<unknown>();
  // Marks get a higher weight if the protocol has no other captions, because marks are then its main events.
  const hasCaptions =
    protocol.leaderRole != null || protocol.isDetector === true || protocol.picture?.narrators !== undefined;
  const weight = hasCaptions ? 1 : 2;
  return ({ kind, node, name }) => {
    if (kind !== 'mark') return;
    const key = isPerNode ? `${name} ${node}` : name;
    if (reached.has(key) || !Object.hasOwn(protocol.marks, String(name))) return;
    reached.add(key);
    const about = protocol.marks[String(name)]!.replace(/\.$/, '');
    return { weight, tone: 'accent', text: about.charAt(0).toUpperCase() + about.slice(1), note: `on ${node}` };
  };
};

const topics: readonly Topic[] = [faults, drops, leadership, suspicions, outages, logs, chosenValues, doubts, marks];

/** Two topics can report the same event, such as the decision of a participant that was in doubt. */
function merged(drafts: readonly Draft[]): readonly Draft[] {
  return drafts.flatMap((draft) => {
    const same = drafts.filter(({ text }) => text === draft.text);
    if (same[0] !== draft) return [];
    return { ...draft, weight: Math.max(...same.map(({ weight }) => weight)) as Draft['weight'] };
  });
}

/** Summarises a run as its key moments, for `replay --summary` and for the player's subtitles. */
export function captionsOf(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  violations: readonly Pick<RunViolation, 'property' | 'message' | 'atUs' | 'nodes'>[] = [],
): readonly Caption[] {
  const context = new TraceContext();
  const { protocol } = setting;
  const words = wordsOf(trace, protocol.leaderRole, notationOf(setting));
  const readers = [...topics, ...normalSteps(trace, setting)].map((topic) =>
    topic({ ...setting, trace, words, context }),
  );
  const explained = new ExplainedCaptions(trace, setting);
  const captions: Caption[] = [];
  trace.forEach((row, index) => {
    const drafts = readers.map((read) => read(row)).filter((draft) => draft !== undefined);
    for (const draft of explained.of(row, merged(drafts))) {
      const about = row.node === null ? ((row.nodes ?? []) as readonly string[]) : [row.node];
      captions.push({ note: null, kind: 'other', ...draft, timeUs: row.timeUs, row: index + 1, nodes: about });
    }
    context.follow(row);
  });
  for (const { property, message: note, atUs: timeUs, nodes: about } of violations) {
    const row = trace.findLastIndex((each) => each.timeUs <= timeUs) + 1;
    captions.push({
      timeUs,
      row,
      text: `Violated: ${property}`,
      note,
      tone: 'bad',
      weight: 3,
      kind: 'violation',
      nodes: about,
    });
  }
  return captions
    .map((caption) => ({ ...caption, text: printable(caption.text), note: caption.note && printable(caption.note) }))
    .sort((a, b) => a.timeUs - b.timeUs || a.row - b.row);
}
