import { defineMetrics, type MeasuredRun, since } from '../metric.js';
import { impactsOf } from './fault-impact.js';

export const RECOVERY_TIME = 'recovery-time';

const [LEADER, OTHER] = ['recovery-time.leader', 'recovery-time.other'] as const;

/** Recovery, outage and redundancy after each disruptive fault. */
export const recovery = defineMetrics(
  {
    [RECOVERY_TIME]: {
      unit: 'ms',
      about:
        'Per disruptive fault: time until service has resumed and stays up. This metric equals recovery-time.leader if that metric has samples, and recovery-time.other otherwise.',
      revision: 2,
      words: ['recovery', 'recover', 'mttr', 'rto'],
      firstOf: [LEADER, OTHER],
      afterFault: { name: 'recovery', about: () => 'service up and stable' },
    },
    [LEADER]: {
      unit: 'ms',
      about: 'Recovery time for faults that disable the leader.',
      revision: 2,
      afterFault: { name: 'recovery', about: (leaderRole) => `service up, ${leaderRole} hit` },
    },
    [OTHER]: {
      unit: 'ms',
      about: 'Recovery time for all other disruptive faults.',
      revision: 2,
      afterFault: { name: 'recovery', about: () => 'service up, other hit' },
    },
    unavailability: {
      unit: 'ms',
      about: 'Per disruptive fault: the longest outage attributed to the fault. Time without requests does not count.',
      revision: 2,
      words: ['unavailable'],
      afterFault: { name: 'outage', about: () => 'longest without service', isBetweenAnswers: true },
    },
    'redundancy-time': {
      unit: 'ms',
      about:
        'The time until every remaining member has caught up after a temporary disruptive fault. A member has caught up when it has durably stored all entries committed by the end of the fault.',
      revision: 2,
      words: ['redundancy', 'replication'],
      appliesTo: ({ replicatedLog }) => replicatedLog !== null,
      afterFault: { name: 'redundancy', about: () => 'every replica caught up' },
    },
    'fault-tolerance': {
      unit: 'share',
      about:
        'Per disruptive fault: 1 if no safety property was violated and service resumed within the time bound, otherwise 0.',
      revision: 2,
      moreIsBetter: true,
      words: ['tolerance', 'tolerated'],
    },
  },
  () => ({ samples: samplesOf }),
);

function samplesOf(run: MeasuredRun) {
  const { episodes, wholeAgain } = run;
  const impacts = impactsOf(run);
  const recoveries = (hitsLeader: boolean) =>
    impacts
      .filter(({ episode, recoveredUs }) => episode.hitsOffice === hitsLeader && recoveredUs !== undefined)
      .map(({ episode, recoveredUs }) => since(episode, recoveredUs, episode.hitUs));
  const ended = episodes.filter(({ disrupts, endUs }) => disrupts && endUs !== null);
  return {
    [LEADER]: recoveries(true),
    [OTHER]: recoveries(false),
    'redundancy-time': wholeAgain === null ? [] : ended.map((episode) => since(episode, wholeAgain.get(episode.id))),
    unavailability: impacts.flatMap(({ episode, outageUs }) =>
      outageUs === undefined ? [] : [{ value: outageUs, fault: episode.id }],
    ),
    'fault-tolerance': impacts.map(({ episode, isTolerated }) => ({ value: isTolerated ? 1 : 0, fault: episode.id })),
  };
}
