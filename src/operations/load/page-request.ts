import type { SeedRun } from '../../core/runner/run.ts';
import type { Order } from '../../report/page/opening.ts';
import type { Subject } from '../jobs/subject.ts';
import { withOmissions } from '../store/secrets/stored-sources.ts';
import { carriedSource } from './player.ts';

/**
 * Returns the request with which a page plays one seed or schedule. The page simulates the run if it can. A run of
 * programs, or of a protocol that imports packages, is recorded here and embedded.
 *
 * @param subject the subject, with its scenario as it ran, which a schedule may have adapted
 * @param record runs the seed and keeps its trace
 * @throws UsageError if the recorded run is too long for a page
 */
export async function pageOrder(
  subject: Subject,
  { seed, strict, schedule }: Pick<Order, 'seed' | 'strict' | 'schedule'>,
  record: () => Promise<SeedRun>,
): Promise<Order> {
  const { scenario, source, changes } = subject;
  const { isPlayable, ...carried } = await carriedSource(source, changes, [scenario]);
  const { overrides } = withOmissions({ sources: [], overrides: changes.overrides }, [scenario]);
  const { searchPath: _, ...choice } = changes;
  const order = { ...carried, ...choice, overrides, seed, strict };
  if (isPlayable) return { ...order, schedule };
  const { recordingOf } = await import('../store/formats/recording.ts');
  return { ...order, recording: recordingOf(scenario, await record(), strict, schedule) };
}
