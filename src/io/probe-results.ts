// Keeps the results of probes on disk. A result is used only if the code and every real file that it looked at are as they were.
import { buildIdentity } from './build-identity.ts';
import { readCached, writeCached } from './cache.ts';

/** The code of the nodes, and the real files that they look at. */
export interface ProbeInputs {
  readonly identity: readonly string[];
  /** Returns a function that ends the recording. */
  startObserving(): () => readonly unknown[];
  isUnchanged(observations: readonly unknown[]): boolean;
}

interface Entry<Result> {
  readonly result: Result;
  readonly observations: readonly unknown[];
}

/**
 * Returns the stored result of a probe, or runs the probe.
 *
 * @param question all that the result depends on, except for the inputs and splitbrain's own code
 * @param probe returns JSON data. It may pause, as long as nothing else runs the nodes.
 */
export function* cachedProbe<Result, Pause>(
  question: unknown,
  inputs: ProbeInputs,
  probe: () => Generator<Pause, Result>,
  isWorthKeeping: (result: Result) => boolean = () => true,
): Generator<Pause, Result> {
  const build = buildIdentity();
  if (build === null) return yield* probe();
  const key = JSON.stringify([build, inputs.identity, question]);
  const stored = readCached(key, 'probes');
  const kept: Entry<Result> | null = stored && JSON.parse(stored.toString());
  if (kept !== null && inputs.isUnchanged(kept.observations)) return kept.result;
  const stop = inputs.startObserving();
  let result: Result;
  let observations: Entry<Result>['observations'];
  try {
    result = yield* probe();
  } finally {
    observations = stop();
  }
  if (isWorthKeeping(result))
    writeCached(key, JSON.stringify({ result, observations } satisfies Entry<Result>), 'probes');
  return result;
}
