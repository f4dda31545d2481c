import { invocation } from '../../core/base/text/commands.ts';
import { jsonText } from '../../core/base/text/display.ts';
import { nearest } from '../../core/base/text/nearest.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { bundledScenarios } from '../../operations/load/bundled-scenarios.ts';
import { loadProtocol } from '../../operations/load/load-protocol.ts';
import type { Painter } from '../../report/painter.ts';
import { paragraph, widest } from '../../report/terminal/text.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { createPainter } from '../output/painter.ts';
import { columnsOf, print } from '../output/terminal.ts';
import { catalogue, type Entry, kinds, protocolsWith } from './explain/catalogue.ts';

interface ListOptions {
  readonly json?: true;
  /** Lists only the items that apply to this protocol. */
  readonly protocol?: string;
  readonly color?: boolean;
}

const listable = [...kinds, 'scenarios'] as const;
type Listable = (typeof listable)[number];

const SUMMARIES: Readonly<Record<Listable, string>> = {
  protocols: 'built-in protocols to simulate',
  systems: 'real products that run in the simulator',
  faults: 'what a scenario can break',
  properties: 'safety and liveness checks',
  metrics: 'what a run measures',
  workloads: 'what the clients do',
  bugs: 'planted bugs, for --bug',
  reporters: 'output formats, for --reporter',
  words: 'the glossary',
  scenarios: 'bundled examples',
};

interface Row {
  readonly name: string;
  readonly about: string;
  readonly protocols: readonly string[];
  readonly file?: string;
}

/**
 * `splitbrain list [kind]`: prints names and one-sentence descriptions, by category. Without a category, a terminal gets
 * only the categories, and a pipe gets everything, so that it can be searched.
 */
export async function listCommand(kind: string | null, options: ListOptions): Promise<ExitCode> {
  const chosen = kind === null ? listable : [parseKind(kind)];
  const protocol = options.protocol === undefined ? null : await loadProtocol(options.protocol);
  const entries = catalogue(protocolsWith(protocol));
  const isMeant = ({ name, protocols }: Row, of: Listable) =>
    protocol === null ||
    (of === 'protocols' || of === 'systems' ? name === protocol.name : goesWith(protocol.name, protocols));
  const lists = chosen.map((of) => [of, rowsOf(of, entries).filter((row) => isMeant(row, of))] as const);
  if (options.json) {
    print(jsonText(kind === null ? Object.fromEntries(lists) : lists[0]![1], 2));
    return exitCode.pass;
  }
  const painter = await createPainter(options.color);
  const columns = columnsOf(process.stdout);
  if (kind === null && process.stdout.isTTY) print(formatCategories(lists, painter));
  else print(lists.map(([name, rows]) => formatList(name, rows, painter, columns)).join('\n\n'));
  return exitCode.pass;
}

/** An item that lists no protocols applies to all of them. */
function goesWith(protocol: string, owners: readonly string[]): boolean {
  return owners.length === 0 || owners.includes(protocol);
}

function parseKind(text: string): Listable {
  const kind = listable.find((candidate) => candidate === text);
  if (kind !== undefined) return kind;
  const meant = nearest(text, listable);
  throw new UsageError(
    `Unknown category '${text}'.`,
    meant === null ? `Categories: ${listable.join(', ')}.` : `Did you mean '${meant}'?`,
  );
}

function rowsOf(kind: Listable, entries: readonly Entry[]): readonly Row[] {
  if (kind !== 'scenarios') {
    return entries
      .filter((entry) => entry.kind === kind)
      .map(({ name, about, protocols }) => ({ name, about, protocols }));
  }
  return bundledScenarios().map(({ name, about, protocol, file }) => ({ name, about, protocols: [protocol], file }));
}

function formatCategories(lists: readonly (readonly [Listable, readonly Row[]])[], painter: Painter): string {
  const nameWidth = widest(listable);
  const countWidth = widest(lists.map(([, rows]) => String(rows.length)));
  const lines = lists.map(([kind, rows]) => {
    const count = String(rows.length).padStart(countWidth);
    return `  ${painter.accent(kind.padEnd(nameWidth))}  ${count}  ${SUMMARIES[kind]}`;
  });
  return [
    painter.bold('categories'),
    ...lines,
    '',
    `List one category:  ${invocation.program} list CATEGORY`,
    `Describe one name:  ${invocation.program} explain NAME`,
  ].join('\n');
}

function formatList(kind: Listable, rows: readonly Row[], painter: Painter, columns: number): string {
  const heading = painter.bold(kind);
  if (rows.length === 0) return `${heading}\n  none`;
  const names = rows.map(({ name, file }) => file ?? name);
  const indent = Math.min(30, Math.max(...names.map(({ length }) => length)) + 4);
  const lines = rows.map(({ about, protocols }, index) => {
    const owners = protocols.length > 0 && kind !== 'scenarios' ? ` (${protocols.join(', ')})` : '';
    const body = paragraph(`${about}${owners}`, columns, indent);
    const name = `  ${names[index]}`;
    const gap = name.length + 2 > indent ? `\n${' '.repeat(indent)}` : ' '.repeat(indent - name.length);
    return painter.accent(name) + gap + body.trimStart();
  });
  return `${heading}\n${lines.map((line) => line.trimEnd()).join('\n')}`;
}
