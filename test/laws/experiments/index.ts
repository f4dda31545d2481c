import type { Experiment } from '../law.js';
import { clientLaws } from './clients.js';
import { cutLaws } from './cuts.js';
import { deploymentLaws } from './deployments.js';
import { floodLaws } from './floods.js';
import { historyLaws } from './history.js';
import { membershipLaws } from './membership.js';
import { nemesisLaws } from './nemesis.js';
import { networkLaws } from './network.js';
import { retryLaws } from './retries.js';
import { scheduleLaws } from './schedule.js';
import { shapeLaws } from './shapes.js';
import { storageLaws } from './storage.js';
import { targetLaws } from './targets.js';
import { triggerLaws } from './triggers.js';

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
