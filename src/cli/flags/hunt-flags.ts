import { UsageError } from '../../core/options/usage-error.ts';
import { atLeastOne } from '../../operations/jobs/seeds/seeds.ts';

/** Refuses a wrong `--hunt-seeds` at once, because the hunt starts only after the sweep. */
export function checkHuntSeeds({ hunt, huntSeeds }: { readonly hunt?: true; readonly huntSeeds?: string }): void {
  if (huntSeeds === undefined) return;
  if (!hunt) throw new UsageError('--hunt-seeds requires --hunt.');
  atLeastOne(huntSeeds, '--hunt-seeds');
}
