import { LATENCY } from '../../core/metrics/availability/operation-latency.ts';
import { mean } from '../../core/metrics/statistics/difference.ts';
import { findingName } from '../../core/verdicts/verdicts.ts';
import type { ReportedRun, SampleSummary } from '../results/reported-scenario.ts';

type Nullish = number | null | undefined;

type Mean = { readonly meanMs?: number | undefined };

type ComparedSample = { value?: Nullish; valueMs?: Nullish; fault?: Nullish; isCutShort?: boolean | undefined };

/** The fields of a run in the JSON report that a comparison reads. */
export interface ComparedRun {
  readonly seed: number;
  readonly hash?: string | undefined;
  readonly payloadHash?: string | null;
  readonly violations: readonly { property: string; expected: boolean; known: boolean; cause?: string | undefined }[];
  readonly metrics: Readonly<Record<string, readonly ComparedSample[]>>;
  readonly faults: readonly { id: number; verb: string; startMs: number; endMs: number | null }[];
  readonly latency?: (Mean & { readonly parts?: Readonly<Record<string, Mean>> | undefined }) | null | undefined;
}

export function reportedRun({ seed, hash, violations, metrics, latency, faults }: ComparedRun): ReportedRun {
  const samples = Object.entries(metrics).map(([name, all]) => [name, all.map((s) => s.valueMs ?? s.value ?? null)]);
  const parts = Object.entries(latency?.parts ?? {}).map(([part, mean]) => [`${LATENCY}.${part}`, mean] as const);
  // The operations of one seed are not independent, so a comparison reads their mean.
  const means = [[LATENCY, latency] as const, ...parts].map(([name, range]) => [
    name,
    range?.meanMs === undefined ? [] : [range.meanMs],
  ]);
  const byId = Map.groupBy(faults, ({ id }) => id);
  return {
    seed,
    hash,
    violated: violations.filter(({ expected }) => !expected).map(({ property }) => property),
    findings: violations.filter(({ expected, known }) => known || !expected).map(findingName),
    causes: violations.flatMap(({ cause, ...rest }) => (cause === undefined ? [] : { ...rest, cause })),
    known: violations.filter(({ known }) => known).map(findingName),
    samples: Object.fromEntries([...samples, ...means]),
    ...(Object.values(metrics).some((all) => all.some(({ isCutShort }) => isCutShort)) && { isCutShort: true }),
    faultVerbs: faults.map(({ verb }) => verb),
    faultLengths: (metric, sample) => {
      const own = metrics[metric]?.[sample]?.fault;
      const candidates = own == null ? faults : (byId.get(own) ?? []);
      return candidates.flatMap(({ startMs, endMs }) => (endMs === null ? [] : endMs - startMs));
    },
  };
}

/** Full reports and baseline files are both compared through this summary, so they give the same verdicts. */
export function summaryIn({ samples, summaries }: ReportedRun, metric: string): SampleSummary {
  const stored = summaries?.[metric];
  if (stored !== undefined) return stored;
  const all = samples[metric] ?? [];
  const values = all.filter((value) => value !== null);
  const counts = { count: all.length, censored: all.length - values.length };
  if (values.length === 0) return { ...counts, mean: null, min: null, max: null };
  const min = values.reduce((least, value) => Math.min(least, value));
  const max = values.reduce((most, value) => Math.max(most, value));
  return { ...counts, mean: mean(values), min, max };
}
