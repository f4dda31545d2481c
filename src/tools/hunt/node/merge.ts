import { readFileSync } from 'node:fs';
import { diagnosticOf } from '../../../core/runner/facts/facts.ts';
import type { Diagnostic } from '../../../core/runner/scenario-result.ts';
import { worstVerdict } from '../../../core/verdicts/verdicts.ts';
import { findReports } from '../../../io/files.ts';
import type { MergeOptions } from '../../../operations/merge.ts';
import { requireAllShards } from '../../../operations/store/formats/match-shards.ts';
import { readHuntShard } from '../../../operations/store/formats/read-report.ts';
import { plainPainter } from '../../../report/painter.ts';
import type { Finding, HuntResult, StopFinding } from '../generate/result.ts';
import { huntText } from '../report.ts';
import { distinctFindings } from './distinct-findings.ts';
import { distinctStops, stopsField } from './stops.ts';
import { huntTotalsOf } from './totals.ts';

type HuntShard = ReturnType<typeof readHuntShard>;

/**
 * Combines the JSON reports of all shards of a hunt. Of several findings of one kind, it keeps the smallest.
 *
 * @param files paths or glob patterns
 * @throws UsageError unless the files are all the shards of one hunt
 */
export async function mergeHunts(
  files: string | readonly string[],
  { runId, painter = plainPainter }: Pick<MergeOptions, 'runId' | 'painter'> = {},
): Promise<HuntResult & { readonly text: string }> {
  const reports = findReports([files].flat()).map(readHuntShard);
  const shards = requireAllShards(reports, { kind: 'hunt', runId, differenceOf });
  const interrupted = shards.filter(({ stopped }) => stopped === 'interrupt').map(interruptionOf);
  const result = merged(shards, interrupted);
  return { ...result, text: `${huntText(result, painter, 80)}\n` };
}

function merged(shards: readonly HuntResult[], interrupted: readonly Diagnostic[] = []): HuntResult {
  const { name, target, variant, unreachedMarks, skipped } = shards[0]!;
  const configurations = shards[0]!.configurations?.map((_, index) =>
    merged(shards.flatMap((shard) => shard.configurations?.[index] ?? [])),
  );
  const totals = huntTotalsOf(shards);
  const diagnostics = [...shards.flatMap((shard) => shard.diagnostics), ...interrupted];
  const regressions = shards.flatMap((shard) => shard.regressions);
  return {
    name,
    target,
    ...(variant !== undefined && { variant }),
    ...totals,
    verdict: worstVerdict([totals.verdict, ...interrupted.map(() => 'inconclusive' as const)]),
    findings:
      configurations?.flatMap(({ findings }) => findings) ??
      distinctFindings(shards.flatMap(({ findings }) => findings)).map(asFoundHere),
    ...stopsField(
      configurations?.flatMap(({ stops = [] }) => stops) ??
        distinctStops(shards.flatMap(({ stops = [] }) => stops)).map(stopAsFoundHere),
    ),
    regressions: firstOfEach(regressions, (a, b) => a.file === b.file && a.verdict === b.verdict),
    diagnostics: firstOfEach(diagnostics, (a, b) => a.message === b.message),
    unreachedMarks: unreachedMarks.filter((mark) => shards.every((shard) => shard.unreachedMarks.includes(mark))),
    ...(configurations && { configurations, skipped }),
  };
}

function differenceOf(a: HuntShard, b: HuntShard): string | null {
  if (a.shard.flags !== b.shard.flags) return `one ran with ${a.shard.flags}, the other with ${b.shard.flags}`;
  if (a.identity?.scenario !== b.identity?.scenario) return 'they ran different scenarios';
  return a.identity?.protocol === b.identity?.protocol ? null : 'they ran different protocol code';
}

function interruptionOf({ shard }: HuntShard): Diagnostic {
  const message = `shard ${shard.index} was stopped by a signal`;
  return diagnosticOf({ kind: 'seeds-not-run', message, remedy: 'Run that shard again' });
}

/**
 * If a finding's file exists only on the machine that ran its shard, the finding is treated as unsaved, so that reports
 * print its scenario.
 */
function asFoundHere(finding: Finding): Finding {
  if (finding.file === null || finding.isKnown || isSaved(finding.file, finding)) return finding;
  return { ...finding, file: null, counterexample: null };
}

function stopAsFoundHere(stop: StopFinding): StopFinding {
  return stop.file === null || isSaved(stop.file, stop) ? stop : { ...stop, file: null };
}

/** Shards that do not share a directory can use the same file name for different findings. */
function isSaved(file: string, { text }: Pick<Finding, 'text'>): boolean {
  try {
    const content = readFileSync(file, 'utf8');
    // The contents of an artifact need not be compared, because its file name contains its seed.
    return file.endsWith('.json') || content === text;
  } catch {
    return false;
  }
}

function firstOfEach<Item>(items: readonly Item[], isSame: (earlier: Item, later: Item) => boolean): readonly Item[] {
  return items.filter((item, index) => !items.slice(0, index).some((earlier) => isSame(earlier, item)));
}
