import { echoModel } from '../models/echo.ts';
import type { WorkloadDefinition } from './workload.ts';

/** Maelstrom's `echo`, the first exercise for a new program. */
export const echoWorkload: WorkloadDefinition = {
  name: 'echo',
  about: 'Every response must equal its request. Use this workload to test a new program.',
  model: echoModel,
  mix: { echo: 1 },
  properties: ['linearizable'],
  draw: (f, key, { unique }) => ({ f, key, value: `hello ${unique}` }),
};
