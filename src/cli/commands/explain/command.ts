import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { invocation } from '../../../core/base/text/commands.ts';
import { editDistance, isMisspelling } from '../../../core/base/text/nearest.ts';
import { isLatency, LATENCY } from '../../../core/metrics/availability/operation-latency.ts';
import { expressedElsewhere, isInexact, synonymOf } from '../../../core/options/synonyms.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { isProtocolFile } from '../../../core/scenario/registry.ts';
import { mixes } from '../../../core/scenario/sections/faults/mixes.ts';
import { STATISTIC_PATTERN } from '../../../core/scenario/sections/metric-bounds.ts';
import { nameMeant } from '../../../core/scenario/sections/metric-words.ts';
import { loadProtocol } from '../../../operations/load/load-protocol.ts';
import { SYSTEM_FILE, systemCallReference } from '../../../programs/node.ts';
import { raft } from '../../../protocols/consensus/raft/index.ts';
import type { Painter } from '../../../report/painter.ts';
import { paragraph } from '../../../report/terminal/text.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { createPainter } from '../../output/painter.ts';
import { columnsOf, print } from '../../output/terminal.ts';
import {
  catalogue,
  describeSystem,
  type Entry,
  fieldEntries,
  markEntries,
  type Named,
  optionEntries,
  protocolsWith,
} from './catalogue.ts';
import { faultSyntaxEntries, recipeEntries } from './fault-syntax.ts';
import { glossaryTerms } from './glossary.ts';
import { entriesInText, reportEntries, symbolEntries } from './report-words.ts';

interface ExplainOptions {
  /** An additional protocol whose names can be explained. The examples use its roles and messages. */
  readonly protocol?: string;
  readonly color?: boolean;
}

const singular: Readonly<Record<Entry['kind'], string>> = {
  protocols: 'protocol',
  systems: 'system',
  faults: 'fault',
  properties: 'property',
  metrics: 'metric',
  workloads: 'workload',
  bugs: 'planted bug',
  reporters: 'reporter',
  words: 'glossary term',
};

const SYSTEM_CALLS = /^(system[- ]|sys)calls?$/;

type Index = Readonly<Record<'entries' | 'fields' | 'others', readonly Named[]>>;

/** `splitbrain explain <name>`: prints every definition of a name, with its source. */
export async function explainCommand(name: string, options: ExplainOptions): Promise<ExitCode> {
  const index = await indexFor(name, options);
  const found = lookUp(name, index);
  if (found === undefined) throw new UsageError(`Unknown name '${name}'.`, hintFor(name, Object.values(index).flat()));
  const painter = await createPainter(options.color);
  const columns = Math.min(100, columnsOf(process.stdout));
  print(found.map((entry) => formatEntry(entry, painter, columns)).join('\n\n'));
  return exitCode.pass;
}

/** Collects everything that has a name. An entry that is costly or needs a file is included only if `name` asks for it. */
async function indexFor(name: string, options: ExplainOptions): Promise<Index> {
  const chosen = options.protocol === undefined ? raft : await loadProtocol(options.protocol);
  const protocols = protocolsWith(chosen);
  const entries: readonly Named[] = [
    ...catalogue(protocols).map((entry) => ({ ...entry, kind: singular[entry.kind] })),
    ...(isProtocolFile(name) && existsSync(join(name, SYSTEM_FILE))
      ? [{ ...describeSystem(name, name), kind: singular.systems }]
      : []),
    ...markEntries(protocols).map((entry) => ({ ...entry, kind: 'mark' })),
  ];
  const fields = [
    ...fieldEntries().map((entry) => ({ ...entry, kind: 'scenario field' })),
    ...optionEntries(protocols).map((entry) => ({ ...entry, kind: 'option' })),
    ...Object.entries(mixes).map(([mix, { about }]) => ({
      name: mix,
      kind: 'nemesis',
      about,
      protocols: [],
      source: null,
      details: [],
    })),
  ];
  const syntax = [...faultSyntaxEntries(), ...recipeEntries(chosen, options.protocol ?? chosen.name)];
  const calls = SYSTEM_CALLS.test(name) ? [await systemCallEntry(name)] : [];
  return { entries, fields, others: [...syntax, ...reportEntries(), ...calls] };
}

/** Reads the argument as a name, as text from a report and as a symbol, and returns the first reading that has entries. */
function lookUp(name: string, index: Index): readonly Named[] | undefined {
  // A line of a report begins with the name of what it shows. Its numbers or its colon tell it from a mistyped name.
  const [, heading = ''] = /^\W*([\w.-]+)(?::| .*\d| {2})/.exec(name.toLowerCase()) ?? [];
  const readings = [entriesNamed(name, index), entriesInText(name), entriesNamed(heading, index), symbolEntries(name)];
  return readings.find((reading) => reading.length > 0);
}

function entriesNamed(name: string, { entries, fields, others }: Index): readonly Named[] {
  const terms = glossaryTerms(name);
  const metric = withoutStatistic(name);
  // The parts by operation and by region depend on a scenario, so the entry of the whole describes them.
  const isPart = isLatency(metric) && !entries.some((entry) => entry.name === metric);
  const named = entries.filter((entry) =>
    entry.kind === singular.words ? terms.includes(entry.name) : [name, isPart ? LATENCY : metric].includes(entry.name),
  );
  // A field can be looked up by the last part of its path, unless another item (other than a glossary term) has that
  // name.
  const isTaken = named.some(({ kind }) => kind !== singular.words);
  return [
    ...named,
    ...fields.filter((entry) =>
      entry.kind === 'option' ? entry.name === name : !isTaken && `.${entry.name}`.endsWith(`.${name}`),
    ),
    ...others.filter((entry) => entry.name === name),
  ];
}

/** Any word can be looked up, so a name that only resembles it is usually unrelated, and is not suggested. */
function hintFor(name: string, entries: readonly Named[]): string {
  const elsewhere = expressedElsewhere(name);
  if (elsewhere !== null) return elsewhere;
  const faults = entries.filter(({ kind }) => kind === singular.faults).map((entry) => entry.name);
  const fault = synonymOf(name, faults);
  if (fault !== null && !isInexact(name, fault)) return `Did you mean '${fault}'? It is a fault.`;
  const checks = entries
    .filter(({ kind }) => kind === singular.properties || kind === singular.metrics)
    .map((entry) => entry.name);
  const check = synonymOf(name, checks);
  if (check !== null) return `Did you mean '${check}'?`;
  const isPlausible = (alike: string) =>
    alike.startsWith(name) || isMisspelling(name, alike) || editDistance(name, alike) === 1;
  const meant = nameMeant(name, entries, isPlausible);
  return meant === null
    ? `See the glossary: ${invocation.program} list words. See the other categories: ${invocation.program} list`
    : `Did you mean '${meant}'?`;
}

/** Strips the statistic from a name such as `recovery-time.p99`. */
function withoutStatistic(name: string): string {
  return name.replace(new RegExp(`\\.${STATISTIC_PATTERN}$`), '');
}

function formatEntry(entry: Named, painter: Painter, columns: number): string {
  const owners = entry.protocols.length > 0 ? ` of ${entry.protocols.join(', ')}` : '';
  const parts = [
    `${painter.bold(entry.name)}  ${painter.dim(entry.kind + owners)}`,
    paragraph(entry.about, columns, 2),
    ...entry.details.map(
      ({ title, lines }) =>
        `  ${painter.accent(title)}\n${lines.map((line) => paragraph(line, columns, 4)).join('\n')}`,
    ),
  ];
  if (entry.source) parts.push(`  ${painter.accent('Source')}\n${paragraph(entry.source, columns, 4)}`);
  return parts.join('\n\n');
}

async function systemCallEntry(name: string): Promise<Named> {
  return { name, kind: 'reference', protocols: [], source: null, ...(await systemCallReference()) };
}
