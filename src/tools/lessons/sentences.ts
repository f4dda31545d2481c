import { printable } from '../../core/base/text/display.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { attempt } from '../../report/counterexample/attempt.ts';
import type { Caption } from '../../report/narration/caption.ts';
import { captionsOf } from '../../report/narration/captions.ts';
import { narratorContextOf } from '../../report/traces/trace-setting.ts';
import type { Line } from './witness.ts';

/** These rows only record a decision, which the caption of a neighbouring row words better. */
const isBookkeeping = ({ kind }: TraceRow): boolean => kind === 'mark' || kind === 'cell' || kind === 'append';

export function sentenceOf({ text, note }: Pick<Caption, 'text' | 'note'>): string {
  if (note === null) return text;
  return text.includes(': ') ? `${text}; ${note}` : `${text}: ${note}`;
}

/** Returns a function that words an event of a lesson's run for a student, with its reason if the protocol gives one. */
export function sentencesOf(scenario: Scenario, trace: readonly TraceRow[]): (line: Line) => string {
  const { marks, picture } = scenario.protocol;
  // With `steps`, every decision is captioned, as in a worked example.
  const captions = captionsOf(trace, { ...scenario, steps: [] });
  const context = narratorContextOf(trace, scenario);
  const isOfMark = ({ note, nodes }: Caption) => note === `on ${nodes[0]}`;
  const decisions = captions.filter((caption) => !isOfMark(caption));

  const nearestDecision = (row: TraceRow) => {
    const position = trace.indexOf(row) + 1;
    const simultaneous = decisions.filter(({ timeUs, nodes }) => timeUs === row.timeUs && nodes[0] === row.node);
    // A node usually writes first, and then reports its decision.
    return (
      simultaneous.find((caption) => caption.row > position) ?? simultaneous.findLast(({ kind }) => kind === 'step')
    );
  };
  const appended = ({ kind, node, name, index, entry }: TraceRow) => {
    if (kind !== 'append' || name !== scenario.protocol.replicatedLog) return undefined;
    const label = attempt(() => picture?.log?.entry?.(entry, context));
    return label && printable(`${node} appends entry ${index}${label.title ? `: ${label.title}` : ''}`);
  };

  return ({ row, shown }) => {
    if (row === undefined) return shown;
    if (row.kind === 'ok') return shown.replace(`${row.node} `, `${row.node}'s `);
    const own = decisions.find((caption) => trace[caption.row - 1] === row);
    if (own !== undefined) return sentenceOf(own);
    const entry = appended(row);
    if (entry !== undefined) return entry;
    const decision = isBookkeeping(row) ? nearestDecision(row) : undefined;
    if (decision !== undefined) return sentenceOf(decision);
    const name = String(row.name);
    return row.kind === 'mark' && Object.hasOwn(marks, name) ? `On ${row.node}, ${marks[name]}` : shown;
  };
}
