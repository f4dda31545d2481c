import { defineMetrics, type MeasuredRun, observedFor, type Sample, timeSample } from '../metric.js';
import type { Incident } from '../timeline/incidents.js';
import { lengthOf, NEVER } from '../timeline/periods.js';
import { CATCH_UP_TIME, endedFaults } from './catch-up.js';

export const RECOVERY_TIME = 'recovery-time';
export const LONGEST_OUTAGE = 'longest-outage';
export const CLIENT_OUTAGE = 'client-outage';

/** Recovery, outage and redundancy after faults. */
export const recovery = defineMetrics(
  {
    [RECOVERY_TIME]: {
      unit: 'ms',
      about:
        'Per incident: time until service has resumed, or 0 if it was not interrupted. Of several interruptions, the longest counts. Under a degrading fault, how long the service was degraded.',
      revision: 5,
      words: ['recovery', 'recover', 'mttr', 'rto'],
      mainFigure: { rank: 1, statistic: 'p50' },
      afterFault: { about: () => 'service up and stable', ifDegraded: 'service degraded for' },
    },
    'recovery-time.leader': {
      unit: 'ms',
      about: 'Recovery time for incidents in which the leader is lost.',
      revision: 5,
      isDetail: true,
    },
    'recovery-time.other': { unit: 'ms', about: 'Recovery time for all other incidents.', revision: 5, isDetail: true },
    unavailability: {
      unit: 'ms',
      about: 'Per incident: its longest stall.',
      revision: 5,
      words: ['unavailable'],
      afterFault: { about: () => 'longest without service', isBetweenAnswers: true },
    },
    'redundancy-time': {
      unit: 'ms',
      about:
        'Per temporary disruptive fault: time from its start until every replica has durably stored what was committed by its end, except entries that no replica holds any more. Superseded by catch-up-time.',
      revision: 4,
      supersededBy: CATCH_UP_TIME,
      appliesTo: ({ replicatedLog }) => replicatedLog !== null,
      afterFault: { about: () => 'fault and catch-up' },
    },
    'fault-tolerance': {
      unit: 'share',
      about:
        'Per incident: 1 if the run was safe and service was down for at most the `progress` bound, otherwise 0. The default bound grows with the timeouts, so set `within` to compare settings.',
      revision: 5,
      moreIsBetter: true,
      words: ['tolerance', 'tolerated'],
    },
  },
  () => ({
    samples: (run) => ({
      [RECOVERY_TIME]: run.incidents.map(recoveryTimeOf),
      'recovery-time.leader': run.incidents.filter(({ losesLeader }) => losesLeader).map(recoveryTimeOf),
      'recovery-time.other': run.incidents.filter(({ losesLeader }) => !losesLeader).map(recoveryTimeOf),
      unavailability: run.incidents.map(unavailabilityOf),
      'redundancy-time': redundancyTimesOf(run),
      'fault-tolerance': run.incidents.map((incident) => toleranceOf(incident, run)),
    }),
  }),
);

function recoveryTimeOf({ recovery, unfinished, mainFault }: Incident): Sample {
  const lengthUs = lengthOf(recovery);
  return observedFor({ value: unfinished === 'nothing' ? lengthUs : null, fault: mainFault.id }, lengthUs);
}

function unavailabilityOf({ longestStallUs, unfinished, mainFault }: Incident): Sample {
  return observedFor({ value: unfinished === 'outage' ? null : longestStallUs, fault: mainFault.id }, longestStallUs);
}

function toleranceOf({ longestStallUs, downUs, unfinished, mainFault }: Incident, run: MeasuredRun): Sample {
  const isTolerated = !run.unsafe && unfinished !== 'outage' && Math.max(longestStallUs, downUs) <= run.boundUs;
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
      mainFigure: { rank: 2, statistic: 'max' },
      about: 'Per run: its longest stall. The overlapping stalls of a slow service are not added up.',
      revision: 4,
      words: ['outage', 'outages', 'downtime', 'interruption'],
      isDetail: true,
      outages: ({ client }) => client === null,
    },
    [CLIENT_OUTAGE]: {
      unit: 'ms',
      mainFigure: { rank: 2, statistic: 'max' },
      about: 'Per client: its longest wait.',
      revision: 4,
      words: ['client', 'clients'],
      isDetail: true,
      outages: () => true,
    },
  },
  () => ({
    samples: ({ service, outages: { longest, longestByClient, observed } }) => {
      if (!service.hasOperations) return {};
      return {
        [LONGEST_OUTAGE]: [observedFor({ value: longest, fault: null }, observed.longest)],
        [CLIENT_OUTAGE]: longestByClient.map((value, index) =>
          observedFor({ value, fault: null }, observed.longestByClient[index]!),
        ),
      };
    },
  }),
);
