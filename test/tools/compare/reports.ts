import type { ReportedRun, ReportedScenario } from '../../../src/report/results/reported-scenario.ts';

export const range = (length: number, first = 1) => Array.from({ length }, (_, index) => first + index);

/** A passing scenario with ten seeds and no metrics. */
export function reported(
  fields: Partial<ReportedScenario> = {},
  runOf: (seed: number) => Partial<ReportedRun> = () => ({}),
  seeds = range(10),
): ReportedScenario {
  return {
    name: 'a',
    file: 'a.yaml',
    variant: null,
    bug: null,
    flags: {},
    isStrict: false,
    verdict: 'pass',
    kept: false,
    hash: null,
    plannedSeeds: seeds.length,
    expectations: [],
    mainFunctions: {},
    units: {},
    moreIsBetter: {},
    metricRevisions: {},
    runs: seeds.map((seed) => ({ seed, violated: [], samples: {}, ...runOf(seed) })),
    ...fields,
  };
}

/** A scenario whose only metric is the duration `wait`. */
export function waits(
  samplesOf: (seed: number) => readonly (number | null)[],
  fields: Partial<ReportedScenario> = {},
  seeds = range(10),
): ReportedScenario {
  const definition = { units: { wait: 'ms' }, moreIsBetter: { wait: false } } as const;
  return reported({ ...definition, ...fields }, (seed) => ({ samples: { wait: samplesOf(seed) } }), seeds);
}
