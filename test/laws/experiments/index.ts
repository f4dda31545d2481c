import type { Experiment } from '../law.ts';
import { clientLaws } from './clients.ts';
import { cutLaws } from './cuts.ts';
import { deploymentLaws } from './deployments.ts';
import { floodLaws } from './floods.ts';
import { historyLaws } from './history.ts';
import { membershipLaws } from './membership.ts';
import { nemesisLaws } from './nemesis.ts';
import { networkLaws } from './network.ts';
import { retryLaws } from './retries.ts';
import { scheduleLaws } from './schedule.ts';
import { shapeLaws } from './shapes.ts';
import { storageLaws } from './storage.ts';
import { targetLaws } from './targets.ts';
import { triggerLaws } from './triggers.ts';

export const experiments: readonly Experiment[] = [
  ...networkLaws,
  ...cutLaws,
  ...shapeLaws,
  ...targetLaws,
  ...membershipLaws,
  ...scheduleLaws,
  ...nemesisLaws,
  ...triggerLaws,
  ...floodLaws,
  ...deploymentLaws,
  ...storageLaws,
  ...clientLaws,
  ...retryLaws,
  ...historyLaws,
];
