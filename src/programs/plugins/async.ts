import type { ProtocolDefinition } from '../../core/protocol/definition.js';
import type { Plugin } from '../../core/runner/plugin.js';
import type { Scenario } from '../../core/scenario/scenario.js';
import { serverPlans } from '../../core/scenario/server-plans.js';
import type { NodePlan } from '../../core/sim/node-plan.js';
import { IdlePrograms } from '../checks/idle-programs.js';
import { AsyncRun } from '../checks/program-run.js';
import { startPlanOf } from '../checks/start-up.js';
import { readAsyncPrograms } from '../scenario/async-programs.js';
import { namesAsyncPrograms } from '../scenario/named-programs.js';
import { readTests } from '../scenario/roles.js';
import { ASYNC_PROGRAMS } from '../shared/capabilities.js';
import { forAllPrograms } from './common.js';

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
