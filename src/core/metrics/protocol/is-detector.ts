import { ReportedDetectors } from '../../workloads/reported/detectors.ts';
import type { MeasuredProtocol, MetricsContext } from '../metric.ts';
import type { Detectors } from '../timeline/failures.ts';

/** A node class declares that it is a failure detector. Whether a program is one shows only in a run. */
export function mayBeDetector({ isDetector, observes }: Pick<MeasuredProtocol, 'isDetector' | 'observes'>): boolean {
  return isDetector === true || observes?.includes('suspect') === true;
}

export function detectorsOf({ protocol, world, shared }: MetricsContext): Detectors {
  if (protocol.isDetector) return { observers: world.servers, subjects: world.servers };
  if (!mayBeDetector(protocol)) return { observers: [], subjects: [] };
  return shared('reported detectors', () => new ReportedDetectors(world, protocol.leaderRole));
}
