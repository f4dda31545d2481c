import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { Plugin } from '../../core/runner/plugin.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { serverPlans } from '../../core/scenario/server-plans.ts';
import type { NodePlan } from '../../core/sim/node-plan.ts';
import { IdlePrograms } from '../checks/idle-programs.ts';
import { AsyncRun } from '../checks/program-run.ts';
import { startPlanOf } from '../checks/start-up.ts';
import { readAsyncPrograms } from '../scenario/async-programs.ts';
import { namesAsyncPrograms } from '../scenario/named-programs.ts';
import { readTests } from '../scenario/roles.ts';
import { ASYNC_PROGRAMS } from '../shared/capabilities.ts';
import { forAllPrograms } from './common.ts';

/** The plugin of `protocol: { main }` and of `defineAsync`. */
export const asyncPlugin: Plugin = {
  ...ASYNC_PROGRAMS,
  ...forAllPrograms,
  isSelectedBy: ({ asyncPrograms, runsPrograms }) => asyncPrograms !== undefined && !runsPrograms,
  isNamedIn: namesAsyncPrograms,
  readProtocol: readAsyncPrograms,
  readTests,
  startPlanOf,
  probe: {
    origin: 'program',
    createRun: (scenario, phases) => new IdlePrograms(scenario, idlePlans(scenario), phases),
  },
  createRun: (context) => new AsyncRun(context),
  labelOf,
};

/** In an idle run, the programs start in their usual order, but nothing precedes time 0. */
function idlePlans(scenario: Scenario): readonly NodePlan[] {
  const inOrder: Scenario = { ...scenario, run: { ...scenario.run, includesStartUp: true } };
  return serverPlans(scenario).map((plan, index) => ({ ...plan, ...startPlanOf(inOrder, scenario.nodes[index]!) }));
}

/** If the nodes run several programs and the protocol is named after one of them, the label is their number. */
function labelOf({ name, asyncPrograms }: ProtocolDefinition): string {
  const main = asyncPrograms?.main ?? {};
  const files = new Set(typeof main === 'string' ? [] : Object.values(main));
  const isNamedAfterFile = [...files].some((file) => file.split('/').at(-1) === name);
  return files.size > 1 && isNamedAfterFile ? `${files.size} programs` : name;
}
