import { shortenedApart } from '../../../../core/base/text/shorten.ts';
import type { ConditionVerdict } from '../../../../core/checkers/check-history.ts';
import type { LinearizabilityViolation, Witness } from '../../../../core/checkers/linearizability/index.ts';
import { valueText } from '../../../../core/models/exact-json.ts';
import type { Verdict } from '../../../../core/runner/scenario-result.ts';
import { historyVerdict } from '../../../../core/verdicts/verdicts.ts';
import type { Painter } from '../../../../report/painter.ts';
import { hang, left, plural, printable, stack, widest, withCommas, wrap } from '../../../../report/terminal/text.ts';
import { paintOf } from '../../../../report/terminal/verdict.ts';
import type { CheckedHistory } from './checked-history.ts';
import { labelOf, shortNames, timeDiagram } from './diagram.ts';
import { drawnOperations } from './diagram-operations.ts';

export interface HistoryReportOptions {
  readonly painter: Painter;
  readonly columns: number;
  /** True if several histories are being checked. In that case, a history that passes is reported on a single line. */
  readonly isOneOfMany?: boolean;
  /** The verdict that the history has because of its warnings, if they decide it. */
  readonly overruledBy?: Verdict | undefined;
}

/**
 * Limits on the number of operations to draw. One limit applies to operations that are concurrent with the violation,
 * and the other applies to the whole diagram.
 */
const MOST_AROUND = 8;
const MOST_DRAWN = 24;

/** The maximum number of possible states to show. Each state takes at most one line. */
const MOST_STATES = 8;
const TITLE = 28;

/** Formats the human-readable report of `check`: the verdict followed by the explanation. */
export function historyReport(
  checked: CheckedHistory,
  { painter, columns, isOneOfMany, overruledBy }: HistoryReportOptions,
): string {
  const { judgements, remarks } = checked;
  if (isOneOfMany && historyVerdict(checked) === 'pass') return `${headline(checked, painter, overruledBy)}\n`;
  const width = widest(judgements.map(({ condition }) => condition));
  const blocks = judgements.flatMap((judgement) => {
    return [conditionLines(judgement, width, painter, columns), ...whyBlocks(judgement, checked, painter, columns)];
  });
  const notes = remarks.flatMap((remark) => hang('  ', wrap(printable(remark), columns - 4)));
  return `${stack([[headline(checked, painter, overruledBy)], ...together(blocks), notes])}\n`;
}

/** Joins the results of the consistency conditions into one block if each result takes only one line. */
function together(blocks: readonly (readonly string[])[]): readonly (readonly string[])[] {
  return blocks.some((block) => block.length > 1) ? blocks : [blocks.flat()];
}

const words = { pass: '✔ PASS', fail: '✖ FAIL', inconclusive: '◌ INCONCLUSIVE' } as const;

function headline(checked: CheckedHistory, painter: Painter, overruledBy: Verdict | undefined): string {
  const { file, model, counts } = checked;
  const verdict = overruledBy ?? historyVerdict(checked);
  const operations = counts.ok + counts.fail + counts.info + counts.open;
  const unknown = counts.info + counts.open;
  const facts = [
    model,
    `${plural(operations, 'operation')} by ${plural(counts.processes, 'process', 'processes')}`,
    ...(counts.keys > 1 ? [`${plural(counts.keys, 'key')}`] : []),
    ...(counts.fail > 0 ? [`${withCommas(counts.fail)} failed`] : []),
    ...(checked.inferredOutcome == null ? [] : [`outcomes from '${printable(checked.inferredOutcome)}'`]),
    ...(unknown > 0 ? [`${plural(unknown, 'outcome')} unknown`] : []),
    ...(counts.ignored > 0 ? [`${plural(counts.ignored, 'non-client line')} ignored`] : []),
  ];
  return `${paintOf(verdict, painter)(painter.bold(words[verdict]))}  ${printable(file)}  ${painter.dim(facts.join(' · '))}`;
}

function conditionLines(
  { condition, verdict, detail }: ConditionVerdict,
  width: number,
  painter: Painter,
  columns: number,
): readonly string[] {
  const glyph = paintOf(verdict, painter)(words[verdict][0]!);
  const name = left(verdict === 'fail' ? painter.bad(condition) : condition, width);
  const start = `${glyph} ${name}  `;
  const sentence = printable(detail);
  return hang(start, wrap(sentence, columns - width - 4));
}

function whyBlocks(
  { verdict, events, linearizability }: ConditionVerdict,
  checked: CheckedHistory,
  painter: Painter,
  columns: number,
): readonly (readonly string[])[] {
  const { excerpt } = checked;
  if (linearizability === null) {
    return verdict === 'fail' ? [drawn(checked, 'conflicting operations', events, null, painter, columns)] : [];
  }
  const { violation, witness } = linearizability;
  if (witness !== null) return witness.map((each) => witnessLines(each, checked, painter, columns));
  if (violation === null) return [];
  const around = nearest(violation);
  const others = violation.open.length - around.length;
  const more = others > 0 ? ` (${others} more)` : '';
  const callOfCulprit = drawnOperations(excerpt, [violation.event], null)[0]!.call;
  const coreIsShown = drawnOperations(excerpt, events, null).every(
    ({ call }) => call === callOfCulprit || around.includes(call),
  );
  return [
    stateLines(violation, painter, columns),
    around.length === 0
      ? []
      : drawn(checked, `concurrent operations${more}`, [violation.event, ...around], violation.event, painter, columns),
    events.length === 0 || (around.length > 0 && coreIsShown)
      ? []
      : drawn(checked, 'counterexample', events, violation.event, painter, columns),
  ];
}

/** Returns the pending operations that were invoked most recently. */
function nearest({ open }: LinearizabilityViolation): readonly number[] {
  return [...open].sort((first, second) => second - first).slice(0, MOST_AROUND);
}

function stateLines(
  { states, moreStates }: LinearizabilityViolation,
  painter: Painter,
  columns: number,
): readonly string[] {
  const texts = shortenedApart(
    states.slice(0, MOST_STATES).map((state) => valueText(state)),
    columns - TITLE,
  ).map(printable);
  const title = `  ${painter.dim('possible states')}  `;
  const left = states.length - texts.length;
  const others = [...(left > 0 ? [`${left} more`] : []), ...(moreStates ? ['possibly others'] : [])];
  return hang(title, wrap([...texts, ...others].join(' · '), columns - 24));
}

function drawn(
  checked: CheckedHistory,
  title: string,
  events: readonly number[],
  culprit: number | null,
  painter: Painter,
  columns: number,
): readonly string[] {
  const operations = drawnOperations(checked.excerpt, events, culprit);
  // Keep the latest operations, which include the violation.
  const shown = operations.slice(-MOST_DRAWN);
  const left = operations.length - shown.length;
  const heading = `  ${painter.dim(left > 0 ? `${title} (${left} more)` : title)}`;
  return [heading, ...timeDiagram(shown, checked.lineOf, painter, columns - 2).map((line) => `  ${line}`)];
}

function witnessLines(
  { key, order }: Witness,
  checked: CheckedHistory,
  painter: Painter,
  columns: number,
): readonly string[] {
  const title = `  ${painter.dim(key === '' ? 'linearization' : `linearization of ${printable(key)}`)}`;
  const rows = order.map((call) => {
    const [operation] = drawnOperations(checked.excerpt, [call], null);
    return operation!;
  });
  const names = shortNames(rows.map(({ who }) => who));
  const width = widest(names);
  return [
    title,
    ...rows.map((operation, row) => {
      const label = printable(labelOf(operation)).slice(0, columns - width - 20);
      return `    ${left(names[row]!, width)}  ${label}  ${painter.dim(`line ${checked.lineOf(operation.call)}`)}`;
    }),
  ];
}
