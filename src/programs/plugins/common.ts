// What the plugins of several kinds of program have in common.
import type { Plugin } from '../../core/runner/plugin.ts';
import type { Programs } from '../../core/scenario/registry.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { ProgramRun } from '../checks/program-run.ts';
import { linesForMetric } from '../shared/observations/kinds.ts';
import { supportFrom } from '../systems/support.ts';
import { Conversations } from '../wire/conversations.ts';

export const forAllPrograms = {
  createRun: (context) => new ProgramRun(context),
  createDecoder: () => new Conversations(),
  howToGetSamples(metric, { protocol }, usual) {
    const lines = protocol.observes === undefined ? null : linesForMetric(metric);
    return lines === null ? usual : `${usual}; ${lines}`;
  },
} satisfies Partial<Plugin>;

export const UNCONFINED_PROGRAM =
  'The program depends on something besides its messages and its seed, such as a clock, threads, ' +
  'its own randomness, or map or set order.';

/** Skips the checks of programs and files, which the loaded scenario has already passed. */
export function checkedProgramsOf({ protocol, systems = [] }: Scenario): Programs {
  const servers = {
    define: () => protocol,
    problemWithProgram: () => null,
    problemWithFile: () => null,
    systems: supportFrom(systems),
  };
  return { protocol, servers, problemWith: () => null };
}
