// What `explain` knows about the lines of a report: their headings, diagnostics and symbols.

import { allKinds } from '../../../core/runner/diagnostics/registry.ts';
import type { Row, Scope, Severity } from '../../../core/verdicts/table.ts';
import { symbols } from '../../../report/symbols.ts';
import type { Entry, Named } from './catalogue.ts';
import { reportLines } from './report-lines.ts';

const RESULTS: Readonly<Record<Severity, string>> = {
  fail: 'a failure (exit code 1)',
  inconclusive: 'inconclusive (exit code 3)',
  warning: 'a warning, which fails only with --deny-warnings',
  note: 'a note, which does not change the verdict',
};

const SCOPES: Readonly<Record<Scope, string>> = {
  whole: 'If all seeds run',
  'selected-seed': 'With --seed',
  part: 'In a shard',
  regression: 'In a saved regression',
  'out-of-time': 'If the time budget runs out',
};

/** Other forms of the symbols in the table. */
const SYMBOL_FORMS: Readonly<Record<string, string>> = { '█': '▁▂▃▄▅▆▇', '▶': '◀├┤┼─' };

const rows: readonly (readonly [string, Row])[] = Object.entries(allKinds);

const headings = Object.entries(reportLines).map(([name, about]) => entry(name, 'line of a report', about, []));

/** The diagnostics under their names in the JSON report, the headings of lines, and the legend of symbols. */
export function reportEntries(): readonly Named[] {
  const lines = Object.entries(symbols).map(([symbol, meaning]) => `${symbol}  ${meaning}`);
  const legend = entry('symbols', 'legend', 'The symbols of reports and diagrams.', [{ title: 'Meanings', lines }]);
  return [...rows.map(diagnosticEntry), ...headings, legend];
}

/** Looks up text from a report: a whole line, a few of its words, or the code of a diagnostic. */
export function entriesInText(text: string): readonly Named[] {
  const diagnostics = rows.filter(([, { says = [], code }]) => code === text || says.some(isQuotedIn(text)));
  const sentences = headings.filter(({ name }) => name.includes(' ') && isQuotedIn(text)(name));
  return [...diagnostics.map(diagnosticEntry), ...sentences];
}

function isQuotedIn(text: string): (phrase: string) => boolean {
  // A copied line may have been wrapped.
  const words = text.trim().toLowerCase().split(/\s+/);
  const quoted = words.join(' ');
  // A single word is part of too many phrases to identify one.
  const mayBePart = words.length > 1;
  return (phrase) => quoted.includes(phrase.toLowerCase()) || (mayBePart && phrase.toLowerCase().includes(quoted));
}

/** Finds the symbols that stand alone in the text, so that the `_` of a mistyped name is not one. */
export function symbolEntries(text: string): readonly Named[] {
  const drawn = text.split(/\s+/).flatMap((word) => (/\p{L}/u.test(word) ? [] : [...word]));
  return Object.entries(symbols)
    .filter(([symbol]) => drawn.some((each) => each === symbol || SYMBOL_FORMS[symbol]?.includes(each)))
    .map(([symbol, meaning]) => entry(symbol, 'symbol', meaning, []));
}

function diagnosticEntry([name, { says = [], when, severity, except = {} }]: readonly [string, Row]): Named {
  const exceptions = Object.entries(except).map(
    ([scope, other]) => `${SCOPES[scope as Scope]}, it is ${RESULTS[other]}.`,
  );
  const details = [
    { title: 'The report says', lines: says.map((phrase) => `"${phrase}"`) },
    { title: 'Result', lines: [`This is ${RESULTS[severity]}.`, ...exceptions] },
  ];
  const shown = details.filter(({ lines }) => lines.length > 0);
  return entry(name, 'diagnostic', withoutLinks(when), shown);
}

function withoutLinks(markdown: string): string {
  return markdown.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1');
}

function entry(name: string, kind: string, about: string, details: Entry['details']): Named {
  return { name, kind, about, details, protocols: [], source: null };
}
