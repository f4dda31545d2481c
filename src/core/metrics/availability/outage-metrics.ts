import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { cutShortIf, defineMetrics, type MeasuredRun, periodSample, type Sample, timeSample } from '../metric.ts';
import { timesToDecision } from '../protocol/ballots.ts';
import { returnsAwaitedReplica } from '../timeline/cut-short.ts';
import type { Incident } from '../timeline/incidents.ts';
import { clipped, lengthOf, longestOf, NEVER, type Period } from '../timeline/periods.ts';
import { endedFaults } from './catch-up.ts';
import type { Outage } from './outages.ts';
import { observedPartsOf, withBestCase } from './unobserved.ts';

export const FAULT_TOLERANCE = 'fault-tolerance';
export const RECOVERY_TIME = 'recovery-time';
/** The recovery time and its two parts. */
export const RECOVERY_TIMES: readonly string[] = [RECOVERY_TIME, 'recovery-time.leader', 'recovery-time.other'];
export const REDUNDANCY_TIME = 'redundancy-time';
export const UNAVAILABILITY = 'unavailability';
export const LONGEST_OUTAGE = 'longest-outage';
export const CLIENT_OUTAGE = 'client-outage';

/** Recovery, outage and redundancy after faults. */
export const recovery = defineMetrics(
  {
    [RECOVERY_TIME]: {
      unit: 'ms',
      about:
        'Per fault: time until the service is up and stable, or 0 if it was not interrupted. Stable means that a write invoked after the fault has succeeded, and that no further fault follows within three times the usual latency. Other requests may still fail. Overlapping faults count as one. Of several interruptions, the longest counts. Under a `link`, `disk`, `slow` or `flood` fault, how long the service was degraded. In Paxos, per fault before the decision: time until a node learns it.',
      revision: 8,
      words: ['recovery', 'recover', 'mttr', 'rto'],
      mainFigure: { rank: 1, statistic: 'p50' },
      afterFault: {
        about: () => 'service up and stable',
        ifDegraded: 'service degraded for',
        withoutClients: 'value decided',
      },
    },
    'recovery-time.leader': {
      unit: 'ms',
      about: 'Recovery time for faults in which the leader is lost.',
      revision: 8,
      isDetail: true,
    },
    'recovery-time.other': { unit: 'ms', about: 'Recovery time for all other faults.', revision: 8, isDetail: true },
    [UNAVAILABILITY]: {
      unit: 'ms',
      about: 'Per fault: the longest time without service. It is a duration, and not the complement of `availability`.',
      revision: 7,
      words: ['unavailable'],
      isDetail: true,
      afterFault: { about: () => 'most clients waiting', isBetweenAnswers: true },
    },
    [REDUNDANCY_TIME]: {
      unit: 'ms',
      about:
        'Per temporary disruptive fault: time from its start until every replica has durably stored what was committed by its end, except entries that no replica holds any more. Unlike catch-up-time, it includes the fault itself.',
      revision: 7,
      isDetail: true,
      appliesTo: ({ replicatedLog }) => replicatedLog !== null,
      afterFault: { about: () => 'fault and catch-up' },
    },
    [FAULT_TOLERANCE]: {
      unit: 'share',
      about:
        'Per fault: 1 if the run was safe and service was down for at most the `progress` bound, otherwise 0. The default bound grows with the timeouts, so set `within` to compare settings.',
      revision: 6,
      moreIsBetter: true,
      words: ['tolerance', 'tolerated'],
    },
  },
  (context) => {
    const untilDecision = timesToDecision(context);
    return {
      samples: (run) => {
        const { incidents, service } = run;
        const recoveries = incidents.map((incident) => ofIncident(incident, run, recoveryTimeOf(incident, run)));
        return {
          [RECOVERY_TIME]: service.hasOperations ? recoveries : untilDecision(run),
          'recovery-time.leader': recoveries.filter((_, index) => incidents[index]!.losesLeader),
          'recovery-time.other': recoveries.filter((_, index) => !incidents[index]!.losesLeader),
          [UNAVAILABILITY]: incidents.map((incident) => ofIncident(incident, run, unavailabilityOf(incident, run))),
          [REDUNDANCY_TIME]: redundancyTimesOf(run),
          [FAULT_TOLERANCE]: incidents.map((incident) => toleranceOf(incident, run)),
        };
      },
    };
  },
);

/** Every time of an incident is a lower limit if the end of a fault cut its recovery short. */
export function ofIncident({ faults, recovery, leaderless }: Incident, run: MeasuredRun, sample: Sample): Sample {
  const isCutShort =
    leaderless.some(({ cutShortUs }) => cutShortUs !== undefined) ||
    faults.some((fault) => returnsAwaitedReplica(fault, recovery, run.timeline));
  return cutShortIf(isCutShort, sample);
}

function recoveryTimeOf({ recovery, unaskedUs, outages, unfinished, mainFault }: Incident, run: MeasuredRun): Sample {
  const period = { fromUs: recovery.fromUs, untilUs: recovery.untilUs + unaskedUs, excludedUs: unaskedUs };
  const sample = periodSample(run.service.untilAnswer(period), mainFault.id, unfinished === 'nothing');
  return asLongestOf(outages, sample, run);
}

function unavailabilityOf({ longestStall, outages, unfinished, mainFault }: Incident, run: MeasuredRun): Sample {
  const sample = periodSample(run.service.untilAnswer(longestStall), mainFault.id, unfinished !== 'outage');
  const stalls = outages.flatMap(({ fromUs, untilUs }) => clipped(run.disturbances.outageStalls, fromUs, untilUs));
  return asLongestOf(stalls, sample, run);
}

/** If unobserved time interrupts the period of a sample, another period may be the longest in the best case. */
function asLongestOf(
  others: readonly Period[],
  sample: Sample,
  run: MeasuredRun,
  operations?: readonly ClientOperation[],
): Sample {
  const parts = observedPartsOf([sample.period!, ...others], run, operations);
  return withBestCase(sample, lengthOf(longestOf(parts, 0)));
}

function toleranceOf({ longestStall, downUs, unfinished, mainFault }: Incident, run: MeasuredRun): Sample {
  const longestUs = Math.max(lengthOf(longestStall), downUs);
  const isTolerated = !run.unsafe && unfinished !== 'outage' && longestUs <= run.boundUs;
  return { value: Number(isTolerated), fault: mainFault.id };
}

function redundancyTimesOf(run: MeasuredRun): readonly Sample[] {
  const { caughtUp, endUs } = run;
  if (!caughtUp) return [];
  return endedFaults(run).map((fault) =>
    timeSample({ fromUs: fault.startUs, fault }, caughtUp.get(fault.id) ?? NEVER, endUs),
  );
}

export const outages = defineMetrics(
  {
    [LONGEST_OUTAGE]: {
      unit: 'ms',
      furtherFigure: { rank: 2, statistic: 'max' },
      about: 'Per run: its longest stall. The overlapping stalls of a slow service are not added up.',
      revision: 5,
      words: ['outage', 'outages', 'downtime', 'interruption'],
      isDetail: true,
      outages: ({ client }) => client === null,
    },
    [CLIENT_OUTAGE]: {
      unit: 'ms',
      furtherFigure: { rank: 2, statistic: 'max' },
      about: 'Per client: its longest wait.',
      revision: 5,
      words: ['client', 'clients'],
      isDetail: true,
      outages: () => true,
    },
  },
  ({ world }) => ({
    samples: (run) => {
      const { service, disturbances } = run;
      const { measured } = run.outages;
      if (!service.hasOperations) return {};
      const sampleOf = ({ client, fromUs, lengthUs, goesOn }: Outage) => {
        const period = { fromUs, untilUs: fromUs + lengthUs, ...(client !== null && { client: world.nameOf(client) }) };
        return periodSample(service.untilAnswer(period), null, !goesOn);
      };
      const sampleOfClient = (outage: Outage) => {
        // A shorter wait has no pause that could interrupt it, so this saves two passes over the history.
        if (outage.lengthUs <= service.rule.outageThresholdUs) return sampleOf(outage);
        const isOwn = ({ client }: Pick<ClientOperation, 'client'>) => client === outage.client;
        const waits = service.waits.filter(isOwn).filter(({ fromUs }) => fromUs >= disturbances.measuredFromUs);
        return asLongestOf(waits, sampleOf(outage), run, service.operations.filter(isOwn));
      };
      return {
        [LONGEST_OUTAGE]: [asLongestOf(disturbances.outageStalls, sampleOf(measured.ofService), run)],
        [CLIENT_OUTAGE]: measured.ofClients.map(sampleOfClient),
      };
    },
  }),
);
