import { registerWorkload } from './register.ts';
import type { WorkloadDefinition } from './workload.ts';

/** A value that is never written. */
const NEVER_WRITTEN = 0;

/**
 * The register workload of Maelstrom's `lin-kv`, in which a key does not exist until it is written. No compare-and-set
 * uses null as its expected value, so the checker can treat a missing key as null.
 */
export const linKvWorkload: WorkloadDefinition = {
  ...registerWorkload,
  name: 'lin-kv',
  about:
    'Clients run read, write and compare-and-set operations on a few keys. A key does not exist until it is first written.',
  properties: ['linearizable'],
  draw(f, key, source) {
    return registerWorkload.draw(f, key, { ...source, known: source.known ?? NEVER_WRITTEN });
  },
};
