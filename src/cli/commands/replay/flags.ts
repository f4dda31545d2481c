import { UsageError } from '../../../core/options/usage-error.ts';
import { loaderOf } from '../../../core/scenario/plugin-loader.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { hasStacks } from '../../../operations/jobs/programs/inspect.ts';
import { isTraceFile } from '../../../operations/store/formats/trace-file.ts';
import { traceFormat } from '../../../operations/store/formats/trace-formats.ts';
import type { ReplayOptions } from '../../../tools/replay/node/index.ts';
import type { GlobalFlags } from '../../flags/common-options.ts';
import { checkWritable } from '../../output/outputs.ts';

export interface ReplayFlags extends ReplayOptions, GlobalFlags {
  readonly from?: string;
  readonly until?: string;
  readonly around?: string;
  readonly node?: readonly string[];
  readonly grep?: string;
  readonly verbose?: true;
  readonly summary?: true;
  readonly stacks?: true;
  readonly export?: string;
  readonly core?: string;
  readonly trace?: string;
  readonly traceFormat?: string;
}

/** Returns the first flag that asks for the state at a moment instead of the timeline. */
export function inspectionFlagOf(flags: ReplayFlags): string | undefined {
  return (['stacks', 'export', 'core'] as const)
    .filter((name) => flags[name] !== undefined)
    .map((name) => `--${name}`)[0];
}

/** Refuses the combinations of flags that suit no scenario. */
export function checkFlags(file: string, flags: ReplayFlags): void {
  const { trace, summary, verbose, grep } = flags;
  const inspection = inspectionFlagOf(flags);
  if (flags.export === '' || flags.core === '') throw new UsageError('--export and --core take a directory.');
  if (inspection && isTraceFile(file))
    throw new UsageError(`${inspection} needs a scenario, because a trace has only events.`);
  if (inspection && (trace ?? summary ?? verbose ?? grep ?? flags.from ?? flags.around) !== undefined)
    throw new UsageError(
      `${inspection} replaces the timeline.`,
      'Choose the time and the nodes with --until and --node.',
    );
  if (summary && verbose) throw new UsageError('--summary and --verbose are mutually exclusive.');
  checkExportFlags(flags);
}

function checkExportFlags({ trace, traceFormat: format, summary, verbose, grep }: ReplayFlags): void {
  if (trace === undefined) {
    if (format !== undefined) throw new UsageError('--trace-format needs --trace FILE.');
    return;
  }
  if (verbose) throw new UsageError('--verbose does not apply to --trace.', 'Use --from, --until or --node.');
  if (grep !== undefined && !summary) {
    throw new UsageError('--grep applies to --trace only with --summary.', 'Use --from, --until or --node.');
  }
  if (traceFormat(format, trace).name !== 'svg' && summary)
    throw new UsageError(
      '--summary with --trace draws SVG figures.',
      'Use a file name that ends in .svg, or omit --summary.',
    );
  checkWritable([trace]);
}

/** Refuses the flags that ask for something that the scenario does not have. */
export function checkAgainstScenario(flags: ReplayFlags, scenario: Scenario): void {
  checkInspection(flags, scenario);
  for (const name of flags.node ?? []) refuseUnknownNode(name, scenario);
}

function checkInspection({ stacks, export: files, core }: ReplayFlags, scenario: Scenario): void {
  const plugin = loaderOf(scenario.protocol);
  if (stacks && !hasStacks(scenario))
    throw new UsageError("--stacks needs a protocol with 'main' or 'speaks: sockets'.");
  if (files !== undefined && plugin.files === 'never')
    throw new UsageError("--export needs a protocol with 'main' or 'run', because only programs have files.");
  if (core !== undefined && plugin.runsNativePrograms === undefined)
    throw new UsageError('--core needs a scenario with native programs.');
}

function refuseUnknownNode(name: string, { nodes, clients }: Scenario): void {
  const names = [
    ...nodes.map((node) => node.name),
    ...Array.from({ length: clients.from === undefined ? clients.count : 0 }, (_, index) => `c${index + 1}`),
  ];
  if (names.includes(name)) return;
  throw new UsageError(`Unknown node '${name}'.`, `Nodes and clients: ${names.join(', ')}.`);
}
