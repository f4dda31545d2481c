import { worstVerdict } from '../../../core/verdicts/verdicts.ts';
import type { CrashPointKind, HuntEvidence, HuntResult } from '../generate/result.ts';

/** Adds up the counts of several hunts, which may be shards or configurations. */
export function huntTotalsOf(parts: readonly HuntResult[]) {
  const seeds = (key: keyof HuntResult['seeds']) => sum(parts.map((part) => part.seeds[key]));
  const causes = sumByName(parts.map((part) => part.causes ?? {}));
  const windows = sumByName(parts.map((part) => part.windows ?? {}));
  return {
    verdict: worstVerdict(parts.map(({ verdict }) => verdict)),
    isUnreliable: parts.some(({ isUnreliable }) => isUnreliable),
    seeds: {
      run: seeds('run'),
      passed: seeds('passed'),
      failed: seeds('failed'),
      inconclusive: seeds('inconclusive'),
      lost: seeds('lost'),
      earlier: seeds('earlier'),
    },
    generatedScenarios: sum(parts.map(({ generatedScenarios }) => generatedScenarios)),
    ...(parts.some(({ crashPoints }) => crashPoints) && { crashPoints: totalCoverage(parts) }),
    evidence: totalEvidence(parts.map(({ evidence }) => evidence)),
    failures: sumByName(parts.map(({ failures }) => failures)),
    ...(Object.keys(causes).length > 0 && { causes }),
    ...(Object.keys(windows).length > 0 && { windows }),
  };
}

/** The total is unknown if a shard of an earlier version has no evidence. */
function totalEvidence(parts: readonly (HuntEvidence | undefined)[]): HuntEvidence | undefined {
  if (!parts.every((part) => part !== undefined)) return undefined;
  const timeouts = new Set(parts.map(({ timeout }) => JSON.stringify(timeout)));
  const timeout = timeouts.size === 1 ? parts[0]!.timeout : undefined;
  return {
    virtualTimeMs: sum(parts.map(({ virtualTimeMs }) => virtualTimeMs)),
    operations: {
      invoked: sum(parts.map(({ operations }) => operations.invoked)),
      succeeded: sum(parts.map(({ operations }) => operations.succeeded)),
    },
    faults: sumByName(parts.map(({ faults }) => faults)),
    ...(parts.some(({ recoveries }) => recoveries) && {
      recoveries: sumByName(parts.map(({ recoveries = {} }) => recoveries)),
    }),
    ...(parts.every(({ checks }) => checks) && { checks: sumByName(parts.map(({ checks = {} }) => checks)) }),
    ...(timeout && { timeout }),
  };
}

function totalCoverage(parts: readonly HuntResult[]): HuntResult['crashPoints'] {
  const kinds = new Set(parts.flatMap(({ crashPoints = {} }) => Object.keys(crashPoints)));
  const totalOf = (kind: string): CrashPointKind => {
    const counts = parts.map(({ crashPoints }) => ({ ...crashPoints?.[kind] }) as Record<string, number>);
    return { points: 0, tried: 0, partlyTried: 0, ...sumByName(counts) };
  };
  return Object.fromEntries([...kinds].map((kind) => [kind, totalOf(kind)]));
}

function sumByName(counts: readonly Readonly<Record<string, number>>[]): Readonly<Record<string, number>> {
  const names = new Set(counts.flatMap(Object.keys));
  return Object.fromEntries([...names].map((name) => [name, sum(counts.map((each) => each[name] ?? 0))]));
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
