// The table of a file's drills, for the terminal, Markdown and HTML.

import { printable } from '../../core/base/text/display.ts';
import type { ScenarioResult, Verdict } from '../../core/runner/scenario-result.ts';
import type { Drill } from '../../core/scenario/scenario.ts';
import type { Figure } from '../main-figures.ts';
import { type Cell, type Family, notesOnChecks } from '../variants/comparison.ts';
import { passingValuesInWords } from '../variants/passing-values.ts';
import { cellOf, drillFiguresOf, isDuringFault, titleOf } from './columns.ts';
import { metricOfHarm, OUTCOMES, type Outcome, outcomeOf } from './outcome.ts';

export interface DrillRow {
  /** The index of its scenario in the family. */
  readonly member: number;
  readonly name: string;
  readonly verdict: Verdict;
  readonly outcome: string;
  readonly why: string | null;
  readonly cells: readonly Cell[];
}

/** The drills of one variant or row of the matrix, the worst first. */
export interface DrillTable {
  readonly title: string | null;
  readonly rows: readonly DrillRow[];
  /** The sentence that names the single points of failure. */
  readonly weakPoints: string | null;
}

export interface DrillReport {
  readonly columns: readonly { readonly title: string; readonly statistic: Figure['statistic'] }[];
  readonly tables: readonly DrillTable[];
  readonly notes: readonly string[];
  readonly conclusion: string | null;
}

export function hasDrills(family: Family): boolean {
  return family[0]!.scenario.drill !== undefined;
}

export function drillReportOf(family: Family): DrillReport {
  const figures = drillFiguresOf(family);
  const during = figures.filter(isDuringFault).map(titleOf);
  const conclusion = passingValuesInWords(family);
  return {
    columns: figures.map((figure) => ({ title: printable(titleOf(figure)), statistic: figure.statistic })),
    tables: [...Map.groupBy(family, settingsOf)].map(([title, results]) => ({
      title: title === '' ? null : printable(title),
      ...tableOf(results, family, figures),
    })),
    notes: [
      ...(during.length === 0 ? [] : [`Measured during the fault: ${during.join(', ')}.`]),
      ...omissionsIn(family),
      ...notesOnChecks(family),
    ],
    conclusion: conclusion && printable(conclusion),
  };
}

function omissionsIn(family: Family): readonly string[] {
  const notes = family.flatMap(({ scenario: { drill, protocol } }) =>
    drill!.omitted.length === 0
      ? []
      : `Left out, because ${protocol.name} does not tolerate them: ${drill!.omitted.join(', ')}.`,
  );
  return [...new Set(notes)].map(printable);
}

function settingsOf({ scenario }: ScenarioResult): string {
  const others = scenario.axes.slice(0, -1);
  return others.map(({ path, value }) => `${path} = ${value}`).join(', ');
}

interface Measured extends Outcome, Drill {
  readonly result: ScenarioResult;
}

function tableOf(results: Family, family: Family, figures: readonly Figure[]): Omit<DrillTable, 'title'> {
  const measured = results
    .map((result) => ({ result, ...result.scenario.drill!, ...outcomeOf(result) }))
    .sort(worstFirst);
  const rows = measured.map(({ result, name, kind, why }) => ({
    member: family.indexOf(result),
    name: printable(name),
    verdict: result.verdict,
    outcome: OUTCOMES[kind],
    why: why && printable(why),
    cells: figures.map((figure) => cellOf(result, figure)),
  }));
  return { rows, weakPoints: weakPointsOf(measured) };
}

function worstFirst(one: Measured, other: Measured): number {
  const placeOf = ({ kind }: Measured) => Object.keys(OUTCOMES).indexOf(kind);
  const harmOf = ({ result }: Measured) => {
    const { max, lowerLimits } = result.metrics[metricOfHarm(result)] ?? {};
    return lowerLimits?.max ?? max ?? 0;
  };
  return placeOf(one) - placeOf(other) || harmOf(other) - harmOf(one) || 0;
}

/** These outcomes do not show that the service survives. */
const IN_DOUBT: readonly Outcome['kind'][] = ['violated', 'untested', 'unmeasured'];

/**
 * A server with several roles loses them all at once, so any whose drill had the same effect may be the cause. A role
 * whose loss always stops the service explains the occasional waits of the others.
 */
function causeOf({ overlapping, effect }: Measured, drills: readonly Measured[]): string {
  const suspects = overlapping.flatMap((name) => drills.filter((each) => each.name === name && each.effect === effect));
  const certain = suspects.filter(({ hasAlwaysWaited }) => hasAlwaysWaited);
  return (certain.length > 0 ? certain : suspects).map(({ point }) => point).join(' or ');
}

/** A detector has no service that could stop. */
function weakPointsOf(measured: readonly Measured[]): string | null {
  if (measured[0]!.result.scenario.protocol.isDetector) return null;
  const failures = measured.filter(({ point }) => point !== null);
  const pointsWith = (wanted: Outcome['kind']) =>
    failures.filter(({ effect }) => effect === wanted).map((drill) => causeOf(drill, failures));
  const whole = new Set(pointsWith('waited'));
  const partial = new Set(pointsWith('partial')).difference(whole);
  const isClear = failures.length > 0 && failures.every(({ kind }) => !IN_DOUBT.includes(kind));
  const sentences = [
    ...(whole.size > 0 ? [`Single points of failure: ${[...whole].join(', ')}.`] : []),
    ...(whole.size === 0 && isClear ? ['These drills found no single point of failure.'] : []),
    ...(partial.size > 0 ? [`A part of the service depends on: ${[...partial].join(', ')}.`] : []),
  ];
  return printable(sentences.join(' ')) || null;
}
