import {
  defineMetrics,
  type MeasuredProtocol,
  type MeasuredRun,
  type Meter,
  type MetricsContext,
  type Sample,
} from '../metric.js';
import { detectedAt, failoversAmong, lostTerms, successorOf } from './leadership.js';
import { type LeadershipLog, leadershipLogOf } from './leadership-log.js';
import { type LeadershipWatch, leadershipWatchOf } from './leadership-watch.js';

/** These metrics apply to protocols in which a view service appoints the primary. */
const appliesTo = ({ singleLeader }: MeasuredProtocol) => singleLeader === true;

/** The phases of a failover: detection, promotion, and clients finding the new primary. */
export const failoverSteps = defineMetrics(
  {
    'failover-time.detection': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time until the primary is first suspected.',
      appliesTo,
      revision: 2,
      isDetail: true,
    },
    'failover-time.promotion': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time from suspicion to promotion.',
      words: ['promotion'],
      appliesTo,
      revision: 2,
      isDetail: true,
    },
    'failover-time.redirect': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time from promotion to the first response to a new operation.',
      words: ['redirect'],
      appliesTo,
      revision: 2,
      isDetail: true,
    },
  },
  (context) => new FailoverSteps(context),
);

class FailoverSteps implements Meter {
  private readonly leadership: LeadershipLog;
  private readonly watch: LeadershipWatch | null;

  constructor(context: MetricsContext) {
    this.leadership = leadershipLogOf(context);
    this.watch = leadershipWatchOf(context);
  }

  samples({ episodes, service }: MeasuredRun) {
    const [detection, promotion, redirect]: [Sample[], Sample[], Sample[]] = [[], [], []];
    const lost = this.watch === null ? [] : lostTerms(episodes, this.leadership, this.watch);
    for (const episode of failoversAmong(lost, this.leadership)) {
      const { id, hitUs } = episode;
      const suspectedUs = detectedAt(episode, this.leadership);
      const entryUs = successorOf(episode, this.leadership)?.timeUs ?? null;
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
