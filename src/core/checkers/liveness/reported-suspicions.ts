import { ReportedDetectors } from '../../workloads/reported/detectors.ts';
import type { LivenessMonitor } from './monitor.ts';
import type { LivenessContext, LivenessProperty } from './property.ts';
import type { SuspicionWatch } from './suspicions.ts';

/** Applies a property of failure detectors to the programs that turn out to be detectors. */
export function amongDetectors(
  property: LivenessProperty,
  context: LivenessContext,
  { needsTrust = false } = {},
): LivenessMonitor {
  const { world, leaderRole } = context;
  const detectors = new ReportedDetectors(world, leaderRole);
  const monitor = property.create({ ...context, protocol: undefined }) as SuspicionWatch & Required<LivenessMonitor>;
  monitor.scope = detectors;
  const applies = () => detectors.observers.length > 0 && (detectors.reportsTrust || !needsTrust);
  return {
    onRole: (node, role) => detectors.onRole(node, role),
    onSuspect(node, suspicion) {
      detectors.onSuspect(node, suspicion);
      monitor.onSuspect(node, suspicion);
    },
    onTrust(node, trust) {
      detectors.onTrust(node, trust);
      monitor.onTrust(node, trust);
    },
    onCrash: (node) => monitor.onCrash(node),
    // A restarted member may never hear of a node that is down, which is as good as suspecting it.
    onRestart(node) {
      if (needsTrust || !world.servers.includes(node)) return;
      for (const suspect of world.servers) if (world.isDown(suspect)) monitor.onSuspect(node, { suspect });
    },
    onEnd: () => monitor.onEnd?.(),
    begin: (window) => monitor.begin(window),
    end: (window) => (applies() ? monitor.end(window) : { kind: 'idle' }),
    stillHolds: (window) => monitor.stillHolds(window),
  };
}
