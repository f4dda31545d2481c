import type { LostSeeds, Shortfall } from '../../../operations/jobs/seeds/collector.ts';
import { seedsInWords } from '../../../operations/jobs/seeds/seeds.ts';
import type { SweepOutcome } from '../../../operations/sweeps/run-scenarios.ts';
import type { StopReason } from '../../../operations/workers/stop.ts';
import { labelOf } from '../../../report/label.ts';
import { plural, withCommas } from '../../../report/terminal/text.ts';

/** Returns the warnings to print on standard error if a sweep ended early or some seeds have no result. */
export function sweepWarnings(
  { shortfalls, lost, divergence, unended }: Pick<SweepOutcome, 'shortfalls' | 'lost' | 'divergence' | 'unended'>,
  stopped: StopReason | null,
  budget: string | null,
): readonly string[] {
  const reasons: Readonly<Record<StopReason, string>> = {
    interrupt: 'Interrupted: the results are partial.',
    budget: `The time budget of ${budget} ran out: the results are partial.`,
  };
  return [
    ...(stopped === null ? [] : [reasons[stopped]]),
    ...(stopped === null && lost.length === 0 ? [] : shortfalls.map((each) => describeShortfall(each, unended))),
    ...lost.map(describeLost),
    ...(divergence === null ? [] : [divergence]),
  ];
}

function describeShortfall({ scenario, ran, of }: Shortfall, unended: SweepOutcome['unended']): string {
  const seeds = unended.filter((each) => each.scenario === scenario).map(({ seed }) => seed);
  const isOne = seeds.length === 1;
  if (of === 1) return `  ${labelOf(scenario)}: its only seed ${isOne ? 'was cut off' : 'did not run'}`;
  const current = seeds.length === 0 ? '' : `; ${whichSeeds(seeds)} ${isOne ? 'was' : 'were'} cut off`;
  return `  ${labelOf(scenario)}: ${ran === 0 ? 'none' : withCommas(ran)} of ${plural(of, 'seed')} ran to the end${current}`;
}

function whichSeeds(seeds: readonly number[]): string {
  return seeds.length === 1 ? `seed ${seeds[0]}` : `seeds ${seedsInWords(seeds)}`;
}

function describeLost({ scenario, seeds, reason }: LostSeeds): string {
  const [heading = '', ...details] = reason.split('\n');
  const more = details.map((line) => `\n  ${line}`).join('');
  return `✖ LOST  ${labelOf(scenario)}, ${whichSeeds(seeds)}: no result: ${heading}${more}`;
}
