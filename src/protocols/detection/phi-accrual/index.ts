import { eventualStrongAccuracy } from '../../../core/checkers/liveness/eventual-strong-accuracy.ts';
import { strongCompleteness } from '../../../core/checkers/liveness/strong-completeness.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { AccrualDetector } from '../shared/accrual-detector.ts';
import { detectorPicture } from '../shared/picture.ts';
import { phiAccrualBugs } from './bugs.ts';
import type { Heartbeat } from './messages.ts';
import { type PhiAccrualOptions, phiAccrualOptions, phiAccrualTiming } from './options.ts';
import { PhiAccrual } from './phi-accrual.ts';

/** The silence after which a regular sender is suspected, and one more period for the delay of a message. */
function recoversWithinUs(options: Readonly<Record<string, unknown>>): number {
  const { period, threshold, minDeviation, acceptablePause } = options as PhiAccrualOptions;
  // The normal tail beyond z deviations is below exp(−z²/2).
  const deviations = Math.sqrt(2 * Math.LN10 * threshold);
  return 2 * period + (acceptablePause ?? 3 * period) + deviations * (minDeviation ?? period / 10);
}

export const phiAccrual = defineBuiltInProtocol<Heartbeat, 'Beat' | 'Suspicion'>({
  name: 'phi-accrual',
  about:
    'Adaptive failure detector that estimates the distribution of heartbeat intervals and suspects a node when its silence becomes improbable.',
  source: 'Hayashibara, Défago, Yared & Katayama, "The φ Accrual Failure Detector", 2004',
  node: PhiAccrual,
  nodes: 5,
  options: phiAccrualOptions,
  timing: phiAccrualTiming,
  receives: { Heartbeat: true },
  timers: { Beat: true, Suspicion: true },
  period: ({ period }) => period as number,
  isDetector: true,
  isHeartbeat: () => true,
  idleMessages: ({ period }, nodes) => (nodes * (nodes - 1) * 1_000_000) / (period as number),
  marks: AccrualDetector.marks,
  nodeFields: ['suspected'],
  liveness: [strongCompleteness, eventualStrongAccuracy],
  recoversWithinUs,
  suspectsWithinUs: (options) => recoversWithinUs(options) - (options as PhiAccrualOptions).period,
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'heal', 'link', 'clock', 'message'],
  picture: detectorPicture,
  bugs: phiAccrualBugs,
});
