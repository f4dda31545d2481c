import { eventualStrongAccuracy } from '../../../core/checkers/liveness/eventual-strong-accuracy.ts';
import { strongCompleteness } from '../../../core/checkers/liveness/strong-completeness.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { detectorPicture } from '../shared/picture.ts';
import { trustedAgain } from '../shared/suspicions.ts';
import { heartbeatBugs } from './bugs.ts';
import { HeartbeatDetector } from './heartbeat.ts';
import type { HeartbeatMessage } from './messages.ts';
import { heartbeatNarrator } from './narrator.ts';
import { DEFAULT_SHIFT_MS, type HeartbeatOptions, heartbeatOptions, heartbeatTiming } from './options.ts';
import { heartbeatExplainers } from './reasons.ts';

/** The timeout of the plain detector, or null for NFD-S. */
function timeoutOf(options: Readonly<Record<string, unknown>>): number | null {
  return (options as HeartbeatOptions).timeout;
}

function warningsFor(options: Readonly<Record<string, unknown>>): readonly string[] {
  const timeout = timeoutOf(options);
  if (timeout == null || timeout > (options as HeartbeatOptions).period) return [];
  return ["'timeout' is not longer than 'period', so live nodes will be suspected between heartbeats"];
}

function ineffectiveOptions(options: Readonly<Record<string, unknown>>): readonly string[] {
  const setsBoth = timeoutOf(options) != null && options.shift !== DEFAULT_SHIFT_MS * 1000;
  return setsBoth ? ["'shift' has no effect here, because 'timeout' selects the plain detector"] : [];
}

/** The worst detection time, and one more period for the delay of a message. */
function recoversWithinUs(options: Readonly<Record<string, unknown>>): number {
  const { period, shift } = options as HeartbeatOptions;
  return (timeoutOf(options) ?? period + shift) + period;
}

export const heartbeat = defineBuiltInProtocol<HeartbeatMessage, 'Beat' | 'Freshness'>({
  name: 'heartbeat',
  about: 'Failure detector with heartbeats and a fixed timeout (plain or NFD-S), in push or ping mode.',
  source: 'Chen, Toueg & Aguilera, "On the Quality of Service of Failure Detectors", 2002; Chandra & Toueg 1996',
  node: HeartbeatDetector,
  nodes: 5,
  options: heartbeatOptions,
  timing: heartbeatTiming,
  receives: { Heartbeat: true, Ping: true, PingAck: true },
  timers: { Beat: true, Freshness: true },
  period: ({ period }) => period as number,
  followsClock: true,
  warnings: warningsFor,
  ineffectiveOptions,
  isDetector: true,
  isHeartbeat: () => true,
  idleMessages: ({ period, mode }, nodes) =>
    ((mode === 'push' ? 1 : 2) * nodes * (nodes - 1) * 1_000_000) / (period as number),
  marks: {
    ...trustedAgain,
    'judged-late':
      'a node postponed a freshness check after a pause or clock jump, so that it could process queued messages first',
  },
  nodeFields: ['suspected'],
  liveness: [strongCompleteness, eventualStrongAccuracy],
  recoversWithinUs,
  suspectsWithinUs: (options) => timeoutOf(options) ?? (options as HeartbeatOptions).shift,
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'heal', 'link', 'message'],
  // Only NFD-S in push mode needs synchronised clocks.
  survivesToo: (options) => (options.mode === 'ping' || timeoutOf(options) != null ? ['clock'] : []),
  picture: { ...detectorPicture, narrators: () => [heartbeatNarrator()], explainers: heartbeatExplainers },
  bugs: heartbeatBugs,
});
