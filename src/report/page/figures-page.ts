// The figures of a scenario for the HTML report. The terminal's functions select and word them.

import { joined, plural, withCommas } from '../../core/base/text/quantities.ts';
import { SPLIT_BRAIN_TIME } from '../../core/metrics/leadership/split-brain.ts';
import { IN_DOUBT_TIME } from '../../core/metrics/protocol/in-doubt.ts';
import type { ScenarioResult, Statistics } from '../../core/runner/scenario-result.ts';
import { type Responses, responsesOf } from '../counterexample/responses.ts';
import {
  type MeasuredRow,
  measuredRowOf,
  measuredRowsOf,
  type ServiceFigure,
  serviceFiguresOf,
} from '../terminal/figures.ts';
import { outageSentences } from '../terminal/outages.ts';
import { type Column, columnsFor, hasFigures, supports } from '../terminal/percentiles.ts';
import {
  blockingInWords,
  causeLines,
  decisionInWords,
  splitBrainInWords,
  suspicionsInWords,
} from '../terminal/plain-words.ts';
import { censoredSentences, type RecoveryGroup, recoveryGroupsOf } from '../terminal/recovery.ts';
import { faultlessRequestsInWords } from '../terminal/requests.ts';
import { type Distribution, distributionsOf } from './distribution.ts';
import { type Extreme, type FindExtreme, isExtreme, type Sighting } from './extremes.ts';
import { UNWRAPPED } from './failure-page.ts';
import { namedOutage } from './named-outage.ts';

export interface FiguresPage {
  readonly service: readonly Tile[];
  readonly responses: Responses | null;
  readonly distributions: readonly Distribution[];
  readonly tables: readonly FigureTable[];
  readonly remarks: readonly Remark[];
}

export interface Tile extends ServiceFigure, Pick<FigureCell, 'sighting'> {}

/** A sentence whose first clause may state a maximum. */
export interface Remark extends FigureCell {
  readonly subject: string;
}

export interface FigureTable {
  readonly title: string;
  /** The number of faults that a recovery table covers, or an empty string. */
  readonly scope: string;
  readonly headings: readonly string[];
  readonly rows: readonly { readonly name: string; readonly about: string; readonly cells: readonly FigureCell[] }[];
  readonly notes: readonly string[];
}

export interface FigureCell {
  readonly text: string;
  /** The run behind a maximum or a minimum. */
  readonly sighting?: Sighting | undefined;
}

interface Row {
  readonly name: string;
  readonly about: string;
  readonly statistics: Statistics;
  format(column: Column): string;
  find(extreme: Extreme): Sighting | undefined;
}

export function figuresPage(result: ScenarioResult, find: FindExtreme): FiguresPage {
  const measured = measuredRowsOf(result, false);
  const remarks: readonly (Omit<Remark, 'text'> & { readonly text: string | null })[] = [
    { subject: 'Requests', text: faultlessRequestsInWords(result) },
    {
      subject: 'Blocked',
      text: blockingInWords(result),
      sighting: result.evidence.blockedSeeds > 0 ? find(IN_DOUBT_TIME, 'max') : undefined,
    },
    ...outageSentences(result, false).map((text) => ({ subject: 'Outage', text, sighting: namedOutage(result, text) })),
    // The cause of a violation is shown with its seed.
    ...(result.evidence.firstFailure === null ? causeLines(result, UNWRAPPED) : []).map((text) => ({
      subject: '',
      text,
      sighting: namedOutage(result, text),
    })),
    { subject: 'Decision', text: decisionInWords(result) },
    { subject: 'Two leaders', text: splitBrainInWords(result), sighting: find(SPLIT_BRAIN_TIME, 'max') },
    { subject: 'Mistakes', text: suspicionsInWords(result) },
  ];
  return {
    service: serviceFiguresOf(result).map((figure) => ({
      ...figure,
      sighting: figure.maximumOf === undefined ? undefined : find(figure.maximumOf, 'max'),
    })),
    responses: responsesOf(result),
    distributions: distributionsOf(result),
    tables: [
      ...recoveryGroupsOf(result, false).map((group) => recoveryTable(group, find)),
      ...(measured.length === 0 ? [] : [measuredTable('Measured', measured, find)]),
    ],
    remarks: remarks.flatMap(({ text, ...remark }) => (text === null ? [] : [{ ...remark, text }])),
  };
}

/** Lists every metric that has samples, except aliases, which would repeat another row. */
export function allMetricsTable(result: ScenarioResult, find: FindExtreme): FigureTable {
  const { metrics, evidence } = result;
  const measured = evidence.metrics.filter(
    ({ name }) => metrics[name]?.count && evidence.samples.meaningOf(name) === name,
  );
  return measuredTable(
    'All metrics',
    measured.map((metric) => measuredRowOf(metric, result)),
    find,
  );
}

function recoveryTable(
  { group: { title, episodes, entries }, companions, rows, notes }: RecoveryGroup,
  find: FindExtreme,
): FigureTable {
  const formatted = rows.map(
    (row): Row => ({
      ...row,
      format: (column) => joined(row.format(column)),
      find: (extreme) => find(row.name, extreme, entries),
    }),
  );
  const hasOwnCounts = rows.some(({ statistics }) => statistics.count !== episodes);
  return {
    title: `After ${companions.earlier}${title}${companions.others}`,
    scope: episodes === 0 ? '' : plural(episodes, 'fault'),
    ...cellsOf(formatted, hasOwnCounts),
    notes: [...censoredSentences(rows), ...notes],
  };
}

function measuredTable(title: string, rows: readonly MeasuredRow[], find: FindExtreme): FigureTable {
  return {
    title,
    scope: '',
    ...cellsOf(
      rows.map((row): Row => ({ ...row, name: row.name + row.per, find: (extreme) => find(row.name, extreme) })),
      true,
    ),
    notes: rows.map(({ censored }) => censored).filter((text) => text !== ''),
  };
}

function cellsOf(all: readonly Row[], showsCounts: boolean): Pick<FigureTable, 'headings' | 'rows'> {
  const rows = all.filter(({ statistics }) => hasFigures(statistics));
  const columns = columnsFor(rows.map(({ statistics }) => statistics));
  // A single sample is no maximum.
  const areSingle = columns.length === 1;
  const hasCounts = showsCounts && !areSingle;
  return {
    headings: areSingle ? ['value'] : [...(hasCounts ? ['samples'] : []), ...columns],
    rows: rows.map(({ name, about, statistics, format, find }) => ({
      name,
      about,
      cells: [
        ...(hasCounts ? [{ text: withCommas(statistics.count) }] : []),
        ...columns.map((column) =>
          supports(statistics, column)
            ? { text: format(column), sighting: isExtreme(column) ? find(column) : undefined }
            : { text: '' },
        ),
      ],
    })),
  };
}
