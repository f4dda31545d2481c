import { existsSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { invocation } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { readText } from '../../../io/text-file.ts';
import { byName } from '../../../report/faults-in-words.ts';
import type { TraceSetting } from '../../../report/traces/trace-setting.ts';
import { migrateTrace } from '../migrations/traces.ts';

const howToWrite = (): string => `Write a trace with: ${invocation.program} run SCENARIO --seed N --trace FILE.ndjson`;

/** Whether a file is a saved trace rather than a scenario or an artifact. `--trace` accepts any file name. */
export function isTraceFile(file: string): boolean {
  if (/\.(ndjson|jsonl)$/i.test(file)) return true;
  if (/\.ya?ml$/i.test(file) || !existsSync(file) || !statSync(file).isFile()) return false;
  const start = readText(file).slice(0, 200);
  if (/^(\{"displayTimeUnit"|<svg|sequenceDiagram|\s*\d+\.\d{6} )/.test(start)) {
    throw new UsageError(
      `${file} was exported for a different tool. Only NDJSON traces can be read back.`,
      howToWrite(),
    );
  }
  return /^\s*\{\s*"timeUs"/.test(start);
}

/** @throws UsageError if a flag would change a run that has already been recorded */
export function refuseChangingTrace(flags: { readonly [Name in 'seed' | 'set' | 'variant' | 'bug']?: unknown }): void {
  const flag = (['seed', 'set', 'variant', 'bug'] as const).find((name) => flags[name] !== undefined);
  if (flag === undefined) return;
  throw new UsageError(
    `A trace records a run that has already finished, so --${flag} cannot change it.`,
    'Name the scenario file instead.',
  );
}

/** @throws UsageError that names the first line that is not a trace event */
export function readTrace(file: string): readonly TraceRow[] {
  const rows: TraceRow[] = [];
  const lines = readText(file).split('\n');
  lines.forEach((line, index) => {
    if (line.trim() === '') return;
    const row = parsed(line);
    const isCut = row === undefined && index === lines.length - 1 && rows.length > 0;
    const problem = isCut ? 'the file ends in the middle of this line' : problemOf(row, rows.at(-1));
    if (problem !== null)
      throw new UsageError(`${file}, line ${index + 1}, is not a trace event: ${problem}.`, howToWrite());
    rows.push(row as TraceRow);
  });
  return migrateTrace(rows);
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

const isName = (value: unknown) => typeof value === 'string';
const isNames = (value: unknown) => Array.isArray(value) && value.every(isName);
const isObject = (value: unknown) => typeof value === 'object' && value !== null;
const isCount = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;
/** Log indexes have an upper limit, because the player keeps an array that is as long as the log. */
const isIndex = (value: unknown) => isCount(value) && (value as number) <= 10_000_000;

type Checks = Readonly<Record<string, (value: unknown) => boolean>>;
const message: Checks = { from: isName, to: isName, message: isObject };
/** The fields that readers rely on, by kind of event. */
const required: ReadonlyMap<unknown, Checks> = new Map([
  ['send', message],
  ['deliver', message],
  ['drop', message],
  ['append', { index: isIndex }],
  [
    'fault',
    {
      verb: isName,
      nodes: isNames,
      cut: (cut) => Array.isArray(cut) && cut.every(isNames),
      intercepted: (value) => value === undefined || isObject((value as TraceRow | null)?.message),
    },
  ],
]);

function problemOf(value: unknown, previous: TraceRow | undefined): string | null {
  if (!isObject(value)) return 'expected a JSON object';
  const row = value as TraceRow;
  const common: Checks = { timeUs: isCount, kind: isName, node: (node) => node === null || isName(node) };
  const invalid = Object.entries({ ...common, ...required.get(row.kind) }).find(
    ([name, isValid]) => !isValid(row[name]),
  );
  if (invalid !== undefined) return `'${invalid[0]}' is missing or invalid`;
  return previous !== undefined && row.timeUs < previous.timeUs ? 'it is earlier than the line before it' : null;
}

/** The leader roles of the built-in protocols. A saved trace does not name its protocol. */
const LEADER_ROLES = ['leader', 'primary', 'head', 'coordinator'];

/** Infers a description of the run from the events of a saved trace. */
export function settingOfTrace(trace: readonly TraceRow[], file: string): TraceSetting {
  const roles = new Set(trace.flatMap(({ kind, role }) => (kind === 'role' ? [role] : [])));
  const names = new Set(
    trace.flatMap((row) =>
      required.get(row.kind) === message ? [String(row.from), String(row.to)] : (row.node ?? []),
    ),
  );
  const servers = [...names].filter((name) => !/^c\d+$/.test(name)).sort(byName);
  return {
    name: basename(file).replace(/\.[^.]*$/, ''),
    protocol: {
      name: '',
      leaderRole: LEADER_ROLES.find((role) => roles.has(role)) ?? null,
      replicatedLog: null,
      marks: {},
    },
    nodes: servers.map((name) => ({ name, role: null })),
  };
}
