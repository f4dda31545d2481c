// Says in one diagnostic why the recovery figures of a sweep are not the whole answer. It is a note, or inconclusive
// if a bound holds only by the narrower reading. test/core/metrics/caveat-limits.test.ts has a sweep on each side of every constant.

import { duration, plural, span, withCommas } from '../../../base/text/quantities.ts';
import { ABORTS, AVAILABLE_TIME } from '../../../metrics/availability/availability.ts';
import { GOODPUT } from '../../../metrics/availability/goodput-recovery.ts';
import { LATENCY } from '../../../metrics/availability/operation-latency.ts';
import {
  CLIENT_OUTAGE,
  LONGEST_OUTAGE,
  RECOVERY_TIME,
  RECOVERY_TIMES,
  UNAVAILABILITY,
} from '../../../metrics/availability/outage-metrics.ts';
import { TOTAL_OUTAGE, TOTAL_OUTAGE_PER_FAULT } from '../../../metrics/availability/total-outage.ts';
import type { Caveat, CaveatKind } from '../../../metrics/caveats/caveat.ts';
import { SampleCounts } from '../../../metrics/statistics/sample-counts.ts';
import type { MetricExpectation } from '../../../scenario/scenario.ts';
import { faultsDuring } from '../../active-faults.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import type { RunResult } from '../../run-result.ts';
import type { Finding, Rule, Totals, Wording } from '../rule.ts';
import { boundsBrokenBy } from './bounds.ts';

interface CaveatExample {
  readonly caveat: Caveat;
  readonly seed: number;
  /** The entry of the scenario that injected the caveat's fault, unless another was active in its period too. */
  readonly entry: string | undefined;
}

interface Found extends Finding<'bound-in-doubt' | 'figure-misleads'> {
  /** The name of the bound or the metric that is in doubt. */
  readonly figure: string;
  /** One for each kind of caveat. */
  readonly examples: readonly CaveatExample[];
  readonly hasSeveralEntries: boolean;
  readonly hasSeveralSeeds: boolean;
}

export const recoveryCaveats: Rule<Found> = {
  start() {
    const tallies = CASES.map((each) => [each, new CaveatTally()] as const);
    return {
      add(run) {
        for (const [each, tally] of tallies) tally.add(run, each);
      },
      finish: (totals) => (totals.scope === 'part' ? [] : finish(tallies, totals)),
    };
  },
  word,
};

interface Case {
  readonly kind: CaveatKind;
  /** The metrics whose samples such a caveat can put in doubt. */
  readonly qualifies: readonly string[];
  sentence(caveat: Caveat): string;
  /** Whether the caveats deserve a note even if no bound depends on them. */
  isNotable(tally: CaveatTally, totals: Totals): boolean;
  /** A scenario that lists one of these metrics measures the case on purpose, and gets no warning. */
  readonly coveredBy?: readonly string[];
  readonly remedy?: string;
  /** True if caveats that are not evident count as well, provided that every fault of the sweep has one. */
  readonly countsIfUniversal?: true;
  /** True if the figures are right, and the counts of requests and the chart already show the case. */
  readonly isDetail?: true;
}

/**
 * Random arrivals leave a long gap after one fault in ten, say, which hardly moves the percentiles. Gaps matter if
 * they follow this fraction of the faults.
 */
const FREQUENT = 1 / 3;

/**
 * An outage of 1.5 s without a fault cannot account for recoveries of 4 s. It resembles the median recovery if it is
 * at least this fraction as long. A stall that is no outage must be as long as that recovery.
 */
const SIMILAR = 1 / 2;

/**
 * A large sweep nearly always has some seed with a needless election. Such stalls matter if this fraction of the seeds
 * have one that resembles a recovery.
 */
const RECURRENT = 0.1;

/**
 * A recovery time of 4 s describes outages of 4 s and 1.5 s well enough. Their sum matters if it exceeds the longest
 * recovery by this factor.
 */
const MUCH_LONGER = 1.5;

const CASES: readonly Case[] = [
  {
    kind: 'still-failing',
    qualifies: RECOVERY_TIMES,
    sentence: ({ partUs, count, outOf }) =>
      `From ${duration(partUs!)} after the start of the fault until its end, ${withCommas(count!)} of ${plural(outOf!, 'request')} still failed`,
    isNotable: () => false,
    coveredBy: [ABORTS, `${ABORTS}.during-fault`, GOODPUT],
    remedy: `Add a bound on ${GOODPUT}`,
  },
  {
    kind: 'slow-service',
    qualifies: [RECOVERY_TIME],
    isDetail: true,
    sentence: ({ lengthUs, isEvident }) => `The service was slow${isEvident ? '' : ' at times'} for ${span(lengthUs)}`,
    isNotable: () => true,
    coveredBy: [`${LATENCY}.during-fault`],
    remedy: `Add a bound on ${LATENCY}.during-fault`,
  },
  {
    kind: 'overlap',
    qualifies: [],
    isDetail: true,
    sentence: ({ lengthUs, partUs }) =>
      `It starts with an earlier fault: ${span(lengthUs)} lie before the fault under which it is listed, and ${span(partUs!)} after it`,
    isNotable: ({ longest }, { scenario }) => longest!.caveat.lengthUs > scenario.expect.outageThresholdUs,
  },
  {
    kind: 'few-clients',
    qualifies: [],
    sentence: ({ count, lengthUs }) =>
      `Only ${plural(count!, 'client')} waited, for ${span(lengthUs)}. The others were served whenever they asked, but asked so rarely that the gaps count as outages`,
    isNotable: () => true,
  },
  {
    kind: 'several-outages',
    qualifies: [RECOVERY_TIME],
    sentence: ({ count, lengthUs }) =>
      count === 1
        ? `An outage continued into the next fault, and lasted ${span(lengthUs)} in all`
        : `There were ${plural(count!, 'outage')}, which lasted ${span(lengthUs)} in all`,
    isNotable: exceedsRecoveries,
    coveredBy: [TOTAL_OUTAGE, TOTAL_OUTAGE_PER_FAULT, AVAILABLE_TIME],
    remedy: `Add a bound on ${TOTAL_OUTAGE_PER_FAULT}`,
  },
  {
    kind: 'background',
    qualifies: [RECOVERY_TIME, UNAVAILABILITY],
    isDetail: true,
    sentence: ({ lengthUs, fault }) =>
      `Clients also waited for up to ${span(lengthUs)} while no fault was active${fault === null ? '' : ', possibly because of an earlier one'}`,
    isNotable: resemblesRecovery,
    coveredBy: [LONGEST_OUTAGE],
    remedy: `Add a bound on ${LONGEST_OUTAGE}`,
  },
  {
    kind: 'rare-requests',
    qualifies: [...RECOVERY_TIMES, UNAVAILABILITY, LONGEST_OUTAGE, CLIENT_OUTAGE],
    sentence: ({ lengthUs, partUs }) => {
      const whole = partUs === lengthUs ? '' : ` of the first ${span(lengthUs)}`;
      return `The clients asked or wrote too rarely to measure downtime closely: for ${span(partUs!)}${whole} after the fault, nothing showed whether the service worked`;
    },
    isNotable: ({ evident }, { evidence }) =>
      evident > 0 && evident >= FREQUENT * evidence.samples.of(RECOVERY_TIME).count,
    countsIfUniversal: true,
    remedy: "Raise 'clients.rate', or the fraction of writes in 'clients.mix'",
  },
];

/** The caveats of one kind in a sweep. */
class CaveatTally {
  readonly lengths = new SampleCounts();
  /** For each fault that has a caveat, the length of its longest one. */
  readonly lengthsOfFaults = new SampleCounts();
  /** The number of evident caveats. */
  evident = 0;
  longest: CaveatExample | null = null;
  longestEvident: CaveatExample | null = null;
  /** By metric, its samples if each were as long as its evident caveats. */
  readonly reread = new Map<string, SampleCounts>();

  add({ seed, faults, metrics, caveats = [] }: RunResult, { kind, qualifies }: Case): void {
    const evidentUs = new Map<number | null, number>();
    const own = caveats.filter((each) => each.kind === kind);
    for (const ofFault of Map.groupBy(own, ({ fault }) => fault).values())
      this.lengthsOfFaults.add(ofFault.reduce((most, { lengthUs }) => Math.max(most, lengthUs), 0));
    for (const caveat of own) {
      const { fault, lengthUs, isEvident } = caveat;
      const exceeds = (other: CaveatExample | null) => other === null || lengthUs > other.caveat.lengthUs;
      const example = () => ({ caveat, seed, entry: soleEntryOf(caveat, faults) });
      this.lengths.add(lengthUs);
      if (exceeds(this.longest)) this.longest = example();
      if (isEvident && exceeds(this.longestEvident)) this.longestEvident = example();
      if (!isEvident) continue;
      this.evident += 1;
      // A sample of the whole run has no fault, and the caveats of every fault qualify it.
      for (const owner of [fault, null]) evidentUs.set(owner, Math.max(lengthUs, evidentUs.get(owner) ?? 0));
    }
    for (const metric of qualifies) {
      for (const { value, fault } of metrics[metric] ?? []) {
        const counts = this.reread.getOrInsertComputed(metric, () => new SampleCounts());
        counts.add(value === null ? null : Math.max(value, evidentUs.get(fault) ?? 0));
      }
    }
  }
}

function soleEntryOf({ fault, fromUs, lengthUs }: Caveat, faults: RunResult['faults']): string | undefined {
  const own = faults.find(({ id }) => id === fault)?.entry;
  const active = faultsDuring({ fromUs, untilUs: fromUs + lengthUs }, faults);
  return active.every(({ entry }) => entry === own) ? own : undefined;
}

function finish(tallies: readonly (readonly [Case, CaveatTally])[], totals: Totals): readonly Found[] {
  const { evidence } = totals;
  const notable = tallies.flatMap(([each, tally]) => {
    if (tally.longest === null) return [];
    const evidentDoubt = boundInDoubt(each, tally, totals);
    const bound = evidentDoubt ?? boundUntested(each, tally, totals);
    if (bound === undefined && !each.isNotable(tally, totals)) return [];
    const example = evidentDoubt === undefined ? tally.longest : tally.longestEvident!;
    return [{ example, bound, isDetail: each.isDetail === true || isCovered(each, totals) }];
  });
  if (notable.length === 0) return [];
  const doubts = notable.filter(({ bound }) => bound !== undefined);
  const bound = doubts[0]?.bound;
  const data = {
    examples: (bound === undefined ? notable : doubts).map(({ example }) => example),
    hasSeveralEntries: evidence.fired.size > 1,
    hasSeveralSeeds: evidence.runs > 1,
  };
  if (bound !== undefined) return [{ kind: 'bound-in-doubt', line: bound.position?.line, figure: bound.name, ...data }];
  const figure = evidence.samples.of(RECOVERY_TIME).count > 0 ? RECOVERY_TIME : AVAILABLE_TIME;
  return [{ kind: 'figure-misleads', isDetail: notable.every(({ isDetail }) => isDetail), figure, ...data }];
}

function isCovered({ coveredBy = [] }: Case, { scenario }: Totals): boolean {
  return scenario.expect.metrics.some(({ metric }) => coveredBy.includes(metric));
}

/** A bound that the samples meet, and would miss if they were as long as their evident caveats. */
function boundInDoubt(each: Case, { reread }: CaveatTally, totals: Totals): MetricExpectation | undefined {
  if (isCovered(each, totals)) return undefined;
  return [...reread].flatMap(([metric, samples]) => boundsBrokenBy(samples, metric, totals))[0];
}

/** A bound that no fault has tested, because each has a longer caveat. One seed says nothing about the others. */
function boundUntested(each: Case, { lengthsOfFaults }: CaveatTally, totals: Totals): MetricExpectation | undefined {
  if (!each.countsIfUniversal || totals.scope === 'selected-seed') return undefined;
  if (lengthsOfFaults.count < totals.evidence.samples.of(RECOVERY_TIME).count) return undefined;
  const shortest = new SampleCounts();
  shortest.add(lengthsOfFaults.counted().values[0]!);
  return each.qualifies.flatMap((metric) => boundsBrokenBy(shortest, metric, totals))[0];
}

function exceedsRecoveries({ longest }: CaveatTally, { evidence }: Totals): boolean {
  const longestUs = evidence.samples.lowerLimitsOf(RECOVERY_TIME).counted().values.at(-1) ?? 0;
  return longest!.caveat.lengthUs > MUCH_LONGER * longestUs;
}

function resemblesRecovery({ lengths, longest }: CaveatTally, { scenario, evidence }: Totals): boolean {
  const { values } = evidence.samples.of(RECOVERY_TIME).counted();
  const interruptions = values.filter((value) => value > 0);
  const isOutage = longest!.caveat.lengthUs > scenario.expect.outageThresholdUs;
  if (interruptions.length === 0) return isOutage;
  const leastUs = (isOutage ? SIMILAR : 1) * interruptions[Math.floor((interruptions.length - 1) / 2)]!;
  const stalls = lengths.counted();
  const similar = stalls.counts.reduce((sum, count, index) => sum + (stalls.values[index]! >= leastUs ? count : 0), 0);
  return similar >= (isOutage ? 1 : RECURRENT * evidence.runs);
}

function word(finding: Found): Wording<Found> {
  const { kind, figure, examples } = finding;
  const caseOf = ({ caveat }: CaveatExample) => CASES.find((each) => each.kind === caveat.kind)!;
  const sentences = examples.map((each) => caseOf(each).sentence(each.caveat) + placeOf(each, finding)).join('. ');
  if (kind === 'bound-in-doubt') {
    const remedy = examples.map((each) => caseOf(each).remedy).join('. ');
    return { message: `${figure} meets its bound, but is not the whole answer. ${sentences}`, remedy };
  }
  const topic = `${figure} has the caveats ${examples.map(({ caveat }) => caveat.kind).join(', ')}`;
  return { message: `${figure} is not the whole answer. ${sentences}`, remedy: NO_REMEDY, topic };
}

function placeOf({ caveat, seed, entry }: CaveatExample, { hasSeveralEntries, hasSeveralSeeds }: Found): string {
  const namesEntry = entry !== undefined && hasSeveralEntries && caveat.kind !== 'background';
  const parts = [
    ...(namesEntry ? [entry] : []),
    ...(hasSeveralSeeds ? [`seed ${seed}`] : []),
    `from ${span(caveat.fromUs)}`,
  ];
  return ` (${parts.join(', ')})`;
}
