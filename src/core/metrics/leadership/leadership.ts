import { defineMetrics, type MeasuredProtocol, type MeasuredRun, vacancySample } from '../metric.ts';
import { clipped, totalOf } from '../timeline/periods.ts';
import { isAbandoned, isFailover, isUnfinished } from '../timeline/vacancies.ts';
import { unloggedFailovers } from './unlogged-failovers.ts';

export const FAILOVER_TIME = 'failover-time';
export const LEADERLESS_TIME = 'leaderless-time';

/** Each transaction has a fixed coordinator, which no other coordinator replaces. */
export const hasFailovers = ({ leaderRole, transactions }: MeasuredProtocol): boolean =>
  leaderRole !== null && transactions === undefined;

/** Changes of leader, and the total time without one. */
export const leaderRole = defineMetrics(
  {
    [FAILOVER_TIME]: {
      unit: 'ms',
      mainFigure: { rank: 1.5, statistic: 'p50' },
      about:
        'Per change of leader: time from the loss of the old leader until another node is the leader. A handover that the protocol starts itself, such as a failback, does not count. A transfer that the scenario requests does.',
      revision: 7,
      words: ['failover', 'takeover'],
      appliesTo: hasFailovers,
      afterFault: { about: (holder) => `new ${holder} elected` },
    },
    'leader-changes': {
      unit: 'count',
      furtherFigure: { rank: 9, statistic: 'mean' },
      about: 'Per run: how often a different node became the leader. The first election and re-elections do not count.',
      appliesTo: hasFailovers,
      isDetail: true,
    },
    [LEADERLESS_TIME]: {
      unit: 'ms',
      about: 'Per run: the total time without a working leader, including the time until the first is elected.',
      revision: 5,
      appliesTo: (protocol) => protocol.leaderRole !== null,
      isDetail: true,
    },
  },
  ({ protocol }) => ({ samples: (run) => samplesOf(run, protocol) }),
);

function samplesOf(run: MeasuredRun, protocol: MeasuredProtocol) {
  const { vacancies, timeline, endUs } = run;
  const unlogged = new Set(unloggedFailovers(run, protocol));
  const failovers = vacancies
    .filter(({ isHandover }) => !isHandover)
    .filter(
      (vacancy) => isFailover(vacancy) || isAbandoned(vacancy) || (isUnfinished(vacancy) && !unlogged.has(vacancy)),
    )
    .map((vacancy) => vacancySample(vacancy, vacancy.untilUs, endUs));
  if (unlogged.size > 0) return { [FAILOVER_TIME]: failovers };
  const [first] = timeline.terms;
  return {
    [FAILOVER_TIME]: failovers,
    // A program that never reports a leader may still change it.
    'leader-changes': first === undefined ? [] : [vacancies.filter(isFailover).length],
    [LEADERLESS_TIME]: [(first?.fromUs ?? endUs) + totalOf(clipped(vacancies, 0, endUs))],
  };
}
