import { defineMetrics, observedFor, since } from '../metric.js';
import { CATCH_UP_TIME } from './catch-up.js';
import { impactsOf } from './recovery.js';

export const RECOVERY_TIME = 'recovery-time';

/** Recovery, outage and redundancy after each disruptive fault. */
export const recovery = defineMetrics(
  {
    [RECOVERY_TIME]: {
      unit: 'ms',
      about: 'Per disruptive fault: time until service has resumed and stays up.',
      revision: 3,
      words: ['recovery', 'recover', 'mttr', 'rto'],
      mainFigure: { rank: 1, statistic: 'p50' },
      afterFault: { about: () => 'service up and stable' },
    },
    'recovery-time.leader': {
      unit: 'ms',
      about: 'Recovery time for faults that disable the leader.',
      revision: 3,
      isDetail: true,
    },
    'recovery-time.other': { unit: 'ms', about: 'Recovery time for all other faults.', revision: 3, isDetail: true },
    unavailability: {
      unit: 'ms',
      about: 'Per disruptive fault: its longest outage, or the longest stall before the first answer.',
      revision: 3,
      words: ['unavailable'],
      afterFault: { about: () => 'longest without service', isBetweenAnswers: true },
    },
    'redundancy-time': {
      unit: 'ms',
      about:
        'Per temporary disruptive fault: time from its start until every replica has durably stored what was committed by its end, except entries that no replica holds any more. Superseded by catch-up-time.',
      revision: 3,
      supersededBy: CATCH_UP_TIME,
      appliesTo: ({ replicatedLog }) => replicatedLog !== null,
      afterFault: { about: () => 'fault and catch-up' },
    },
    'fault-tolerance': {
      unit: 'share',
      about:
        'Per disruptive fault: 1 if the run was safe and service was down for at most the `progress` bound, otherwise 0. The default bound grows with the timeouts, so set `within` to compare settings.',
      revision: 3,
      moreIsBetter: true,
      words: ['tolerance', 'tolerated'],
    },
  },
  () => ({
    samples: (run) => {
      const { episodes, caughtUp } = run;
      const impacts = impactsOf(run);
      const recoveries = impacts
        .filter(({ recoveredUs }) => recoveredUs !== undefined)
        .map(({ episode, recoveredUs, onsetUs, observed }) =>
          observedFor(since(episode, recoveredUs, onsetUs), observed.recoveryUs),
        );
      const ofLeader = new Set(episodes.filter(({ disablesLeader }) => disablesLeader).map(({ id }) => id));
      const ended = episodes.filter(({ disrupts, endUs }) => disrupts && endUs !== null);
      return {
        [RECOVERY_TIME]: recoveries,
        'recovery-time.leader': recoveries.filter(({ fault }) => ofLeader.has(fault!)),
        'recovery-time.other': recoveries.filter(({ fault }) => !ofLeader.has(fault!)),
        unavailability: impacts.map(({ episode, stalledUs, observed }) =>
          observedFor({ value: stalledUs, fault: episode.id }, observed.stallUs),
        ),
        'redundancy-time': caughtUp
          ? ended.map((episode) => observedFor(since(episode, caughtUp.get(episode.id)), run.endUs - episode.startUs))
          : [],
        'fault-tolerance': impacts.map(({ episode, isTolerated }) => ({ value: +isTolerated, fault: episode.id })),
      };
    },
  }),
);

export const outages = defineMetrics(
  {
    'longest-outage': {
      unit: 'ms',
      mainFigure: { rank: 2, statistic: 'max' },
      about: 'Per run: the longest outage, or the longest stall if there is no outage.',
      revision: 2,
      words: ['outage', 'outages', 'downtime', 'interruption'],
      isDetail: true,
      outages: ({ client }) => client === null,
    },
    'client-outage': {
      unit: 'ms',
      about: 'Per client: its longest wait.',
      revision: 2,
      words: ['client', 'clients'],
      isDetail: true,
      outages: () => true,
    },
  },
  () => ({
    samples: ({ service, outages: { longest, longestByClient, observed } }) => {
      if (!service.hasOperations) return {};
      return {
        'longest-outage': [observedFor({ value: longest, fault: null }, observed.longest)],
        'client-outage': longestByClient.map((value, index) =>
          observedFor({ value, fault: null }, observed.longestByClient[index]!),
        ),
      };
    },
  }),
);
