import { duration, number } from '../../core/base/text/quantities.ts';
import { ABORTS } from '../../core/metrics/availability/availability.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import type { FiredEntry } from '../../core/runner/sweep/evidence.ts';
import { episodeInWords } from '../faults-in-words.ts';
import type { Painter } from '../painter.ts';
import { flow, hang, headingWidth, left, plural, widthOf } from '../terminal/text.ts';

const bars = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'] as const;
/** The chart character that represents an interval with no responses. */
const silence = '_';
const fault = '▲';
const settle = '△';
/** If there are more faults than this, the legend shows only the number of faults. */
const markersAtMost = 6;
/** A fault is marked at its middle time if its times in all seeds lie within this many cells. */
const MARKED_SPREAD = 8;

/** The chart as data, for the HTML report. */
export interface Responses {
  /** The answers per second and seed in equal slices of the run. */
  readonly rates: readonly number[];
  readonly lengthUs: number;
  readonly markers: readonly Marker[];
  readonly legend: readonly string[];
}

/** Returns null if no operation was answered. */
export function responsesOf(result: ScenarioResult): Responses | null {
  const { answers, longestUs: lengthUs, runs } = result.evidence;
  if (isEmpty(result)) return null;
  const sliceUs = lengthUs / answers.length;
  const all = markersOf(result, sliceUs);
  return {
    rates: answers.map((count) => (count * 1_000_000) / sliceUs / runs),
    lengthUs,
    markers: all.filter(({ cell }) => cell !== null && cell < answers.length),
    legend: [...legend(all, { accent: (glyph) => glyph }), ...omissionsOf(result)],
  };
}

function isEmpty({ evidence: { answers, longestUs } }: ScenarioResult): boolean {
  return longestUs === 0 || answers.every((count) => count === 0);
}

function omissionsOf({ metrics }: ScenarioResult): readonly string[] {
  return metrics[ABORTS]?.max ? ['aborts are not drawn'] : [];
}

/** Draws the completed operations over time, summed across seeds, with the faults marked below. */
export function answersChart(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  const { answers: slices, longestUs: lengthUs, runs } = result.evidence;
  if (isEmpty(result)) return [];
  const perCell = Math.ceil(slices.length / (columns - headingWidth));
  const cells = merge(slices, perCell);
  const peak = Math.max(...cells);
  const cellUs = (lengthUs / slices.length) * perCell;
  const perSecond = (peak / (cellUs / 1_000_000) / runs).toPrecision(3);
  const rate = painter.dim(`peak ${number(Number(perSecond))} /s`);
  const start = left(painter.dim('responses'), headingWidth);
  const bar = cells.map((count) => barOf(count, peak)).join('');
  const omitted = omissionsOf(result).map((text) => painter.dim(text));
  const inline = headingWidth + cells.length + 3 + widthOf(rate) <= columns;
  return [
    inline ? `${start}${bar}   ${rate}` : start + bar,
    ...markers(result, cells.length, cellUs, [...(inline ? [] : [rate]), ...omitted], painter, columns),
  ];
}

/**
 * Merges adjacent time slices into chart cells. If the last cell covers fewer slices, its value is scaled up to
 * compensate.
 */
function merge(slices: readonly number[], perCell: number): readonly number[] {
  return Array.from({ length: Math.ceil(slices.length / perCell) }, (_, cell) => {
    const members = slices.slice(cell * perCell, (cell + 1) * perCell);
    return (members.reduce((sum, count) => sum + count, 0) * perCell) / members.length;
  });
}

function barOf(count: number, peak: number): string {
  if (count === 0) return silence;
  return bars[Math.min(bars.length - 1, Math.floor((count / peak) * bars.length))]!;
}

interface Marker {
  readonly glyph: string;
  readonly atUs: number;
  /** The chart column of the marker, or null if the time of the event varies too much between seeds. */
  readonly cell: number | null;
  readonly text: string;
  /** True for a nemesis fault, and false for a scripted one. */
  readonly isRandom?: boolean;
}

function markersOf(result: ScenarioResult, cellUs: number): readonly Marker[] {
  return [...faultMarkers(result, cellUs), ...settleMarker(result, cellUs)];
}

function markers(
  result: ScenarioResult,
  cellCount: number,
  cellUs: number,
  also: readonly string[],
  painter: Painter,
  columns: number,
): readonly string[] {
  const all = markersOf(result, cellUs);
  const line = new Array<string>(cellCount).fill(' ');
  for (const { glyph, cell } of all) {
    if (cell !== null && cell < cellCount && line[cell] === ' ') line[cell] = painter.accent(glyph);
  }
  const pieces = [...legend(all, painter), ...also];
  const indent = ' '.repeat(headingWidth);
  return [
    ...(all.some(({ cell }) => cell !== null) ? [indent + line.join('').trimEnd()] : []),
    ...hang(indent, flow(pieces, ' · ', columns - indent.length)),
  ];
}

/** Lists the markers in time order, or only counts the faults if there are many. */
function legend(all: readonly Marker[], painter: Pick<Painter, 'accent'>): readonly string[] {
  const faults = all.filter(({ glyph }) => glyph === fault);
  const described = faults.length <= markersAtMost ? all : all.filter(({ glyph }) => glyph !== fault);
  const scripted = faults.filter(({ isRandom }) => isRandom !== true).length;
  const counts = [
    ...(scripted > 0 ? [plural(scripted, 'scripted fault')] : []),
    ...(scripted < faults.length ? ['random faults'] : []),
  ];
  return [
    ...(described === all ? [] : counts.map((count) => `${painter.accent(fault)} ${count}`)),
    ...described.map(({ glyph, cell, text }) => (cell === null ? text : `${painter.accent(glyph)} ${text}`)),
  ];
}

function faultMarkers(result: ScenarioResult, cellUs: number): readonly Marker[] {
  const all = [...result.evidence.fired.values()].map((fired) =>
    faultMarker(episodeInWords(result, fired), fired, cellUs, result.evidence.runs),
  );
  return all.toSorted((a, b) => a.atUs - b.atUs);
}

/**
 * Creates the chart marker for a fault entry. If the fault fired once per seed at about the same time, the marker
 * points to the column for that time. Otherwise, the marker states when and how often the fault fired.
 */
function faultMarker(text: string, fired: FiredEntry, cellUs: number, runs: number): Marker {
  const { firstUs: first, lastUs: last, episodes, seeds } = fired;
  const once = episodes === seeds;
  const seconds = (us: number) => Math.round(us / 100_000) / 10;
  const range = seconds(first) === seconds(last) ? `about ${seconds(first)}` : `${seconds(first)}..${seconds(last)}`;
  const when = first === last ? duration(first) : `${range} s`;
  const often = once ? '' : `, ${number(episodes / seeds)} times per seed`;
  const where = seeds < runs ? ` in ${seeds} of ${runs} seeds` : '';
  const steady = once && last - first <= MARKED_SPREAD * cellUs;
  const cell = steady ? Math.floor((first + last) / 2 / cellUs) : null;
  const isRandom = fired.entry.startsWith('nemesis');
  return { glyph: fault, atUs: first, cell, text: `${text} at ${when}${often}${where}`, isRandom };
}

function settleMarker({ scenario, evidence }: ScenarioResult, cellUs: number): readonly Marker[] {
  const { forUs, settleUs } = scenario.run;
  if (settleUs === 0 || evidence.fired.size === 0) return [];
  return [{ glyph: settle, atUs: forUs, cell: Math.floor(forUs / cellUs), text: `settle at ${duration(forUs)}` }];
}
