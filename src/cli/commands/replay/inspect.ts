import { resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { formatCores, formatExport, formatStacks } from '../../../report/processes/inspection.ts';
import type { Inspection } from '../../../report/results/inspection.ts';
import { inspectChosen } from '../../../tools/replay/node/index.ts';
import type { CommandOptions } from '../../flags/common-options.ts';
import { print } from '../../output/terminal.ts';
import type { ReplayFlags } from './flags.ts';
import type { Replayed } from './replayed.ts';
import type { Focus } from './shown-part.ts';

/**
 * Runs the seed again up to `--until` or its first violation, and prints or exports the programs' state at that time.
 * Returns false if that run did not finish.
 */
export async function inspect(
  { chosen, result }: Replayed,
  { untilUs, nodes }: Focus,
  options: CommandOptions<ReplayFlags>,
): Promise<boolean> {
  const [exportTo, coresTo] = [options.export, options.core].map((path) => path && resolve(path));
  const { stacks } = options;
  const wanted = { untilUs: untilUs ?? result.violations[0]?.atUs ?? null, nodes, stacks, exportTo, coresTo };
  const found = await inspectChosen(chosen, wanted, options);
  if (found === null) return false;
  printInspection(found, options);
  return true;
}

function printInspection(found: Inspection, { stacks, export: files, core }: ReplayFlags): void {
  if (found.problem !== null) throw new UsageError(found.problem);
  const parts = [stacks && formatStacks(found), files && formatExport(found, files), core && formatCores(found, core)];
  print(parts.filter(Boolean).join('\n\n'));
}
