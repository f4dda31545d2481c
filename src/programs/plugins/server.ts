import { withPlugin } from '../../core/plugin/capabilities-of.ts';
import type { Plugin } from '../../core/runner/plugin.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { ProtocolChoice, Reading } from '../../core/scenario/sections/topology.ts';
import { type MapTree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import { startPlanOf } from '../checks/start-up.ts';
import { CANNOT_START } from '../scenario/commands.ts';
import { namesProgram } from '../scenario/external.ts';
import { readReportingNodes, readServerTests } from '../scenario/roles.ts';
import { readServerOptions, runsNativePrograms } from '../scenario/server-options.ts';
import { readServers } from '../scenario/servers.ts';
import { SERVERS } from '../shared/capabilities.ts';
import { expandSystems } from '../systems/expand.ts';
import { checkedProgramsOf, forAllPrograms, UNCONFINED_PROGRAM } from './common.ts';

const UNCONFINED_NATIVE_PROGRAM =
  'A native program may have executed RDRAND or RDSEED, which splitbrain cannot intercept. ' +
  'Make it use getrandom or /dev/urandom instead. A real file that changed between the runs has the same effect.';

/** The plugin of `speaks: sockets` and of `system`: native programs, Go servers, and the async programs beside them. */
export const serverPlugin: Plugin = {
  ...SERVERS,
  ...forAllPrograms,
  // Only a definition that a user has written by hand relies on these released fields.
  isSelectedBy: ({ runsPrograms, goBuild }) => Boolean(runsPrograms) && goBuild === 'sockets',
  expand: expandSystems,
  isNamedIn: (protocol) => namesProgram(protocol) && textOf(valueAt(protocol, 'speaks')) === 'sockets',
  readProtocol,
  readOptions: readServerOptions,
  readTests: readServerTests,
  readReportingNodes,
  runsNativePrograms,
  programsOf: checkedProgramsOf,
  startPlanOf,
  insteadOfCooperation: "the product's own command, as in { at: 5s, exec: leader, run: etcdctl move-leader ID }",
  howToGetSamples,
  causeOfDivergence: (protocol) => (protocol.confinesPrograms?.() ? UNCONFINED_PROGRAM : UNCONFINED_NATIVE_PROGRAM),
};

function readProtocol(protocol: MapTree, root: MapTree, reading: Reading): ProtocolChoice | null {
  const support = reading.registry.programs?.servers;
  if (support === undefined) {
    reading.problems.error(protocol.span, CANNOT_START);
    return null;
  }
  const choice = readServers(protocol, root, support, reading);
  // A user's own `ServerSupport` may define node classes that stand in for the servers.
  return choice?.protocol.runsPrograms ? { ...choice, protocol: withPlugin(choice.protocol, serverPlugin) } : choice;
}

function howToGetSamples(metric: string, scenario: Scenario, usual: string): string {
  const advice = forAllPrograms.howToGetSamples(metric, scenario, usual);
  const lacksClients = scenario.protocol.observes !== undefined && scenario.clients.count === 0;
  return advice === usual && lacksClients
    ? "Metrics of the service need clients: let a program report its operations with 'clients.from' (see docs/reference/events.md)"
    : advice;
}
