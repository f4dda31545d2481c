import { RECOVERY_TIME } from '../availability/outage-metrics.ts';
import { defineMetrics, type MeasuredProtocol, type MeasuredRun, periodSample, vacancySample } from '../metric.ts';
import { isFailover } from '../timeline/vacancies.ts';
import { FAILOVER_TIME } from './leadership.ts';

/** These metrics apply to protocols in which a view service appoints the primary. */
const appliesTo = ({ singleLeader }: MeasuredProtocol) => singleLeader === true;

/** The phases of a failover: detection, promotion, and clients finding the new primary. */
export const failoverSteps = defineMetrics(
  {
    'failover-time.detection': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time until the primary is first suspected.',
      appliesTo,
      revision: 4,
      partOf: FAILOVER_TIME,
      isDetail: true,
    },
    'failover-time.promotion': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time from suspicion to promotion.',
      words: ['promotion'],
      appliesTo,
      revision: 4,
      partOf: FAILOVER_TIME,
      isDetail: true,
    },
    'failover-time.redirect': {
      unit: 'ms',
      about: 'Per completed primary-backup failover: time from promotion to the first response to a new operation.',
      words: ['redirect'],
      appliesTo,
      revision: 3,
      partOf: RECOVERY_TIME,
      isDetail: true,
    },
  },
  () => ({ samples: samplesOf }),
);

function samplesOf({ vacancies, service, endUs }: MeasuredRun) {
  const completed = vacancies.filter(isFailover).flatMap((vacancy) => {
    const { fault, fromUs, detectedUs, untilUs } = vacancy;
    const answeredUs = service.firstAnswerTo(fromUs, untilUs);
    if (detectedUs > untilUs || answeredUs === null) return [];
    return {
      detection: vacancySample(vacancy, detectedUs, endUs),
      promotion: vacancySample(vacancy, untilUs, endUs, detectedUs),
      redirect: periodSample({ fromUs: untilUs, untilUs: answeredUs }, fault?.id ?? null),
    };
  });
  return {
    'failover-time.detection': completed.map(({ detection }) => detection),
    'failover-time.promotion': completed.map(({ promotion }) => promotion),
    'failover-time.redirect': completed.map(({ redirect }) => redirect),
  };
}
