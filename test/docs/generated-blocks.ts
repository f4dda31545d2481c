import { glossary } from '../../src/cli/commands/explain/glossary.ts';
import { livenessProperties } from '../../src/core/checkers/liveness/registry.ts';
import { genericProperties } from '../../src/core/checkers/registry.ts';
import { metricsOf } from '../../src/core/metrics/registry.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { allKinds } from '../../src/core/runner/diagnostics/registry.ts';
import type { Scope, Severity } from '../../src/core/verdicts/table.ts';
import { KINDS } from '../../src/programs/shared/observations/kinds.ts';
import { reportedLiveness, reportedSafety } from '../../src/programs/shared/observations/properties.ts';
import { symbols } from '../../src/report/symbols.ts';

/** Generated Markdown, keyed by the name of the marker that it belongs to. */
export type Blocks = Readonly<Record<string, string>>;

/** Replaces the text between each `<!-- name -->` and `<!-- /name -->` pair with the block of that name. */
export function withBlocks(text: string, blocks: Blocks): string {
  return text.replace(/^<!-- ([\w-]+) -->\n.*?^<!-- \/\1 -->$/gms, (_, name: string) => {
    if (!Object.hasOwn(blocks, name)) {
      throw new Error(`Unknown block '${name}'. Expected one of: ${Object.keys(blocks).join(', ')}.`);
    }
    return `<!-- ${name} -->\n\n${blocks[name]}\n\n<!-- /${name} -->`;
  });
}

/** Terms that have their textbook meaning. `explain` defines them, and the page only names them. */
const TEXTBOOK_TERMS = [
  'ballot',
  'byzantine fault',
  'commit',
  'consensus',
  'counterexample',
  'durable',
  'epoch',
  'eventual consistency',
  'failover',
  'failure',
  'heartbeat',
  'history',
  'idempotent',
  'in doubt',
  'invariant',
  'leader',
  'lease',
  'liveness',
  'log',
  'partition',
  'percentile',
  'property',
  'quorum',
  'recovery',
  'replica',
  'safety',
  'snapshot',
  'split brain',
  'suspicion',
  'term',
  'view',
  'violation',
  'vote',
  'workload',
];

/** The symbols of events begin with this one. A row of a diagram describes its event in words, so the page omits them. */
const FIRST_EVENT_SYMBOL = '→';

/** The generated part of `docs/reference/glossary.md`. */
export function glossaryBlocks(): Blocks {
  const entries = Object.entries(glossary).sort(([one], [other]) => (one < other ? -1 : 1));
  const rows = entries.filter(([term]) => !TEXTBOOK_TERMS.includes(term));
  const textbook = entries.map(([term]) => term).filter((term) => TEXTBOOK_TERMS.includes(term));
  const legend = Object.entries(symbols)
    .slice(0, Object.keys(symbols).indexOf(FIRST_EVENT_SYMBOL))
    .map(([symbol, meaning]) => [code(symbol), meaning]);
  return {
    glossary: `${table(['Term', 'Meaning'], rows)}\n\nThese terms have their textbook meaning: ${textbook.join(', ')}.`,
    symbols: table(['Symbol', 'Meaning'], legend),
  };
}

/** The generated parts of `docs/reference/properties.md`. */
export function propertyBlocks(): Blocks {
  return {
    safety: table(
      ['Property', 'Statement'],
      genericProperties.map(({ name, about }) => [code(name), sentence(about)]),
    ),
    liveness: table(
      ['Expectation', 'Condition'],
      livenessProperties.map(({ name, value = 'true', about }) => [code(`${name}: ${value}`), sentence(about)]),
    ),
  };
}

/** The generated parts of `docs/reference/events.md`. */
export function observationBlocks(): Blocks {
  const properties = [...reportedSafety, ...reportedLiveness];
  const rows = Object.entries(KINDS).map(([kind, { when, required, optional }]) => [
    code(kind),
    [...Object.keys(required).map(code), ...Object.keys(optional).map((name) => `(${code(name)})`)].join(', '),
    when,
    properties.flatMap(({ name, needs }) => (needs!.flat().includes(kind) ? code(name) : [])).join(', '),
  ]);
  return { observations: table(['`observe`', 'Fields (optional)', 'Report it when the node', 'Properties'], rows) };
}

type PartialScope = Exclude<Scope, 'whole'>;

const SCOPES: Readonly<Record<PartialScope, readonly [name: string, meaning: string]>> = {
  'selected-seed': ['`--seed`', 'You select one seed, also in `replay` and `view`.'],
  part: ['shard', 'You run one part of `--shard`, or the command is interrupted.'],
  regression: ['regression', 'splitbrain has shrunk the scenario. It has one seed, and its name ends in `-shrunk`.'],
  'out-of-time': ['time budget', '`--time-budget` expires before all seeds have run.'],
};

const SEVERITY_HEADINGS: Readonly<Record<Severity, string>> = {
  fail: 'Failures',
  inconclusive: 'Inconclusive results',
  warning: 'Warnings',
  note: 'Notes',
};

/** The generated parts of `docs/reference/diagnostics.md`. */
export function verdictBlocks(): Blocks {
  const sections = Object.entries(SEVERITY_HEADINGS).map(([severity, heading]) => {
    const rows = Object.entries(allKinds)
      .filter(([, row]) => !row.isDetail && row.severity === severity)
      .map(([kind, row]) => [list(row.says ?? []), row.when, code(kind)]);
    return `## ${heading}\n\n${table(['The report says', 'Meaning', 'Kind'], rows)}`;
  });
  const details = Object.entries(allKinds).flatMap(([kind, row]) => (row.isDetail ? kind : []));
  const omitted = `The default report omits these notes, which \`explain\` describes: ${list(details)}.`;
  return {
    diagnostics: [...sections, omitted].join('\n\n'),
    scopes: table(['Case', 'Meaning'], Object.values(SCOPES)),
  };
}

/** The protocols whose own metrics the page defines. It only names those of the others. */
const MAIN_PROTOCOLS = ['raft', 'paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'];

/** The generated part of `docs/reference/metrics.md`: one table for each set of protocols that shares metrics. */
export function metricBlocks(protocols: readonly ProtocolDefinition[]): Blocks {
  const metrics = new Map(protocols.flatMap(metricsOf).map((metric) => [metric.name, metric]));
  const defined = new Map<string, string[][]>();
  const named = new Map<string, string[]>();
  for (const { name, unit, about, appliesTo = () => true } of metrics.values()) {
    // The section "Parts of the latency" defines these parts for all metrics that have them.
    if (/\.(during-fault|without-faults)$/.test(name)) continue;
    const users = protocols
      .filter((each) => appliesTo(each) && metricsOf(each).some((metric) => metric.name === name))
      .map((each) => each.name);
    const scope = users.length > 5 ? 'Common metrics' : users.join(', ') || 'Maelstrom programs';
    const isMain = users.length === 0 || users.some((user) => MAIN_PROTOCOLS.includes(user));
    // The name of each part of the abort rate says which aborts it counts.
    if (isMain && !name.startsWith('abort-rate.')) {
      defined.set(scope, [...(defined.get(scope) ?? []), [code(name), unit, about]]);
    } else named.set(scope, [...(named.get(scope) ?? []), name]);
  }
  const further = [...named].map(([scope, names]) => [scope, list(names)]);
  const sections = [
    ...[...defined].map(([scope, rows]) => `### ${scope}\n\n${table(['Metric', 'Unit', 'Definition'], rows)}`),
    `### Further metrics\n\n${table(['Protocol', 'Metrics'], further)}`,
  ];
  return { metrics: sections.join('\n\n') };
}

export function code(text: string): string {
  return `\`${text}\``;
}

export function list(names: readonly string[]): string {
  return names.map(code).join(', ');
}

/** Capitalises the first word, unless it is an identifier such as votedFor or a symbol such as φ. */
export function sentence(text: string): string {
  const capitalised = text.replace(/^[a-z](?=[a-z-]*[ ,:])/, (letter) => letter.toUpperCase());
  return capitalised.endsWith('.') ? capitalised : `${capitalised}.`;
}

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `|${cells.map((cell) => cell.replaceAll('|', '\\|')).join('|')}|`;
  return [head, head.map(() => '---'), ...rows].map(line).join('\n');
}
