import type { MeasuredProtocol } from '../metric.js';
import { defineMetrics, type MeasuredRun, type Meter, type MetricsContext, type Sample } from '../metric.js';
import { detectedAt, succeededAt } from './leadership.js';
import { type LeadershipLog, leadershipLogOf } from './leadership-log.js';

/** These metrics apply to protocols in which a view service appoints the primary. */
const appliesTo = ({ singleLeader }: MeasuredProtocol) => singleLeader === true;

/** The phases of a failover: detection, promotion, and clients finding the new primary. */
export const failoverSteps = defineMetrics(
  {
    'failover-time.detection': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time until the primary is first suspected.',
      appliesTo,
      isDetail: true,
    },
    'failover-time.promotion': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time from suspicion to promotion.',
      words: ['promotion'],
      appliesTo,
      isDetail: true,
    },
    'failover-time.redirect': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time from promotion to the first response to a new operation.',
      words: ['redirect'],
      appliesTo,
      isDetail: true,
    },
  },
  (context) => new FailoverSteps(context),
);

class FailoverSteps implements Meter {
  private readonly leadership: LeadershipLog;

  constructor(context: MetricsContext) {
    this.leadership = leadershipLogOf(context);
  }

  samples({ episodes, service }: MeasuredRun) {
    const [detection, promotion, redirect]: [Sample[], Sample[], Sample[]] = [[], [], []];
    for (const episode of episodes) {
      const { id, hitUs, hitsOffice } = episode;
      if (!hitsOffice) continue;
      const suspectedUs = detectedAt(episode, this.leadership);
      const entryUs = succeededAt(episode, this.leadership);
      if (suspectedUs === null || entryUs === null || entryUs < suspectedUs) continue;
      const answeredUs = service.firstAnswerTo(hitUs, entryUs);
      if (answeredUs === null) continue;
      detection.push({ value: suspectedUs - hitUs, fault: id });
      promotion.push({ value: entryUs - suspectedUs, fault: id });
      redirect.push({ value: answeredUs - entryUs, fault: id });
    }
    return {
      'failover-time.detection': detection,
      'failover-time.promotion': promotion,
      'failover-time.redirect': redirect,
    };
  }
}
