import { UsageError } from '../../core/options/usage-error.ts';
import type { Shard } from '../../operations/jobs/seeds/seeds.ts';
import { shardOf } from '../../operations/sweeps/shard.ts';
import type { ReporterChoice } from '../output/reporters.ts';

/** The flags that let `run` and `hunt` execute one shard of a larger job. */
export interface ShardFlags {
  readonly shard?: string | undefined;
  readonly deferVerdict?: true;
  readonly runId?: string | undefined;
  readonly reporter?: readonly string[];
}

const PLACEHOLDER = '{shard}';

/** Resolves `--shard`, and replaces `{shard}` in report file names with the shard index. */
export function resolveShard(flags: ShardFlags): {
  readonly shard: Shard | null;
  readonly reporter: readonly string[];
} {
  const { reporter = [] } = flags;
  checkRunId(flags);
  const shard = shardOf(flags.shard);
  if (shard !== null)
    return { shard, reporter: reporter.map((text) => text.replaceAll(PLACEHOLDER, `${shard.index}`)) };
  if (!reporter.some((text) => text.includes(PLACEHOLDER))) return { shard, reporter };
  throw new UsageError(
    `A report file name can contain ${PLACEHOLDER} only if --shard is given.`,
    'For example: --shard auto',
  );
}

/** Rejects an empty `--run-id`, so that an unset shell variable cannot silently disable the run ID check. */
export function checkRunId({ runId }: Pick<ShardFlags, 'runId'>): void {
  if (runId?.trim() === '')
    throw new UsageError('--run-id is empty.', 'If you passed a shell variable, check that it is set.');
}

/** Allows `--defer-verdict` only if `merge` will be able to compute the verdict later. */
export function checkDeferral({ deferVerdict, shard }: ShardFlags, reporters: readonly ReporterChoice[]): void {
  if (!deferVerdict || (shard !== undefined && reporters.some(({ reporter }) => reporter.isStored))) return;
  throw new UsageError(
    '--defer-verdict needs --shard and a JSON report, because merge computes the verdict from that report.',
    `For example: --shard auto --reporter json=shard-${PLACEHOLDER}.json --defer-verdict`,
  );
}
