// Prints the checks that got no verdict.
import type { ExpectationResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import { briefLineText, groupedByReason } from '../../core/verdicts/unchecked.ts';
import { labelOf } from '../label.ts';
import type { Painter } from '../painter.ts';
import { headingWidth, printable, section, wrap } from './text.ts';

const INDENT = '  ';

/** Formats the lines about such checks under one heading. */
export function uncheckedLines(texts: readonly string[], painter: Painter, columns: number): readonly string[] {
  const lines = texts.flatMap((text) => {
    const [first = '', ...rest] = wrap(printable(text), columns - headingWidth - INDENT.length);
    return [first, ...rest.map((line) => INDENT + line)];
  });
  return section(painter.warn('not checked'), lines);
}

/** Formats each distinct line of several scenarios once, with the scenarios that have it. */
export function sharedUncheckedLines(
  results: readonly ScenarioResult[],
  all: readonly ScenarioResult[],
  painter: Painter,
  columns: number,
): readonly string[] {
  const lines = results.flatMap((result) => groupedByReason(result.unchecked).map((line) => ({ line, result })));
  const texts = [...Map.groupBy(lines, ({ line }) => briefLineText(line))].map(([text, alike]) => {
    const affected = alike.map(({ result }) => result);
    return all.length === 1 ? text : `${text} (in ${labelsOf(affected, all).join(', ')})`;
  });
  return uncheckedLines(texts, painter, columns);
}

/** A file's name stands for all its variants. */
function labelsOf(affected: readonly ScenarioResult[], all: readonly ScenarioResult[]): readonly string[] {
  return [...Map.groupBy(affected, ({ scenario }) => scenario.file)].flatMap(([file, variants]) => {
    const isWhole =
      variants.length > 1 && variants.length === all.filter(({ scenario }) => scenario.file === file).length;
    return isWhole ? [variants[0]!.scenario.name] : variants.map(({ scenario }) => labelOf(scenario));
  });
}

/** Leaves out the notes about unchecked properties, for a report that lists them itself. */
export function withoutUnchecked(result: ScenarioResult): ScenarioResult {
  return { ...result, diagnostics: result.diagnostics.filter(({ kind }) => kind !== 'not-checked') };
}

/** Returns the kinds of property of which one got no verdict, and none has been checked. */
export function uncheckedKinds({ unchecked, expectations, scenario }: ScenarioResult): readonly string[] {
  const whole = unchecked.filter(({ part }) => part === undefined);
  const isLiveness = ({ kind, name }: ExpectationResult) =>
    kind === 'eventually' || scenario.expect.eventually.some((each) => each.property === name);
  const checked = expectations
    .filter(({ kind }) => kind === 'always' || kind === 'eventually' || kind === 'violated')
    .filter(({ name, line }) => line !== null || !scenario.expect.unused?.includes(name))
    .filter(({ name }) => !whole.some((entry) => entry.name === name))
    .map((each) => (isLiveness(each) ? 'liveness' : 'safety'));
  const kinds = ['safety', 'liveness'] as const;
  return kinds.filter((kind) => whole.some((entry) => entry.kind === kind) && !checked.includes(kind));
}
