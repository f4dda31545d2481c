// Says where an earlier definition of a metric is still comparable.

type Samples = Readonly<Record<string, readonly (number | null)[]>>;

/**
 * The first and the last of the revisions that agree if a run has at most one fault, which stops nodes or cuts links.
 * There, a later one only leaves out time that was no downtime, such as the wait for a request.
 */
const AGREEING: Readonly<Record<string, readonly [number, number]>> = {
  'abort-rate': [1, 2],
  'available-time': [3, 6],
  'catch-up-time': [5, 6],
  'client-outage': [2, 5],
  'detection-time': [3, 6],
  'detection-time.last': [1, 4],
  'election-time': [3, 5],
  'failover-time': [6, 7],
  'failover-time.detection': [2, 4],
  'failover-time.promotion': [2, 4],
  'failover-time.redirect': [2, 3],
  'fault-tolerance': [3, 6],
  'in-doubt-time.longest': [1, 2],
  'leaderless-time': [2, 4],
  'longest-outage': [2, 5],
  'mistake-recurrence': [1, 2],
  'quorum-to-decision-time': [1, 3],
  'recovery-time': [3, 8],
  'recovery-time.leader': [3, 8],
  'recovery-time.other': [3, 8],
  'redundancy-time': [3, 7],
  'split-vote': [3, 4],
  'spurious-elections': [1, 2],
  'start-up-time': [1, 2],
  'terms-per-failover': [3, 4],
  'total-outage': [1, 2],
  'total-outage.per-fault': [1, 3],
  unavailability: [3, 7],
};

export function agreeOnCleanFault(metric: string, earlier: number, later: number): boolean {
  const range = AGREEING[metric];
  return range !== undefined && range[0] <= earlier && earlier < later && later <= range[1];
}

/** Whether a run's samples show a false suspicion that the revisions of a metric count differently. */
export function hasFalseSuspicion(metric: string, samples: Samples, faults: number): boolean {
  const failovers = samples['failover-time']?.length ?? 0;
  if (metric.startsWith('detection-time') && samples['mistake-rate']?.some(Boolean)) return true;
  return failovers > faults || (metric === 'detection-time' && samples[metric]?.includes(0) === true);
}

/** Whether a run's recovery ends before it has a leader again. From revision 5 on, that recovery may be longer. */
export function recoversWithoutLeader(metric: string, samples: Samples): boolean {
  if (metric !== 'recovery-time' && metric !== 'recovery-time.leader') return false;
  const [recovery = null] = samples['recovery-time.leader'] ?? [];
  const [failover] = samples['failover-time'] ?? [];
  return recovery !== null && (recovery === 0 || recovery < (failover ?? 0));
}

/** Whether a comparison reads single samples of a metric, as the two functions above do, so that no summary will do. */
export function needsEverySample(metric: string): boolean {
  return ['recovery-time', 'recovery-time.leader', 'failover-time', 'detection-time'].includes(metric);
}
