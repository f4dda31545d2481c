import { rethrowIfInternal } from '../../base/assert.ts';
import type { LivenessMonitor } from '../../checkers/liveness/monitor.ts';
import { Progress } from '../../checkers/liveness/progress.ts';
import type { LivenessContext, LivenessProperty } from '../../checkers/liveness/property.ts';
import { findLiveness, livenessProperties } from '../../checkers/liveness/registry.ts';
import { ConvergesOnError } from '../../checkers/liveness/same-state.ts';
import { isBuiltIn } from '../../checkers/property.ts';
import { losesForGood, losesMessages } from '../../scenario/loses-messages.ts';
import type { EventuallyExpectation, Scenario } from '../../scenario/scenario.ts';
import { allLiveness } from '../../scenario/sections/eventually.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import { withoutCallback } from '../../sim/listening/listener-index.ts';
import type { NodeId } from '../../sim/message.ts';
import { ReplicatedLogs } from '../../sim/replicated-logs.ts';
import type { World } from '../../sim/world.ts';
import type { CheckLog } from '../checks/check-log.ts';
import { isExpected } from '../checks/findings.ts';
import { replicasOf } from '../replicas.ts';
import { stackWithinRun } from '../stack.ts';
import type { Check } from './checks.ts';
import { obligationOf } from './obligation.ts';
import { hasPermanentFault } from './permanent-faults.ts';
import type { Waivers } from './waivers.ts';

export interface Monitors {
  /** One check for each entry of `allLiveness`, in its order. */
  readonly checks: readonly Check[];
  /** The monitors and the listeners that they depend on. */
  readonly listeners: readonly Listener[];
  /** The monitors of the properties that the protocol defines itself. */
  readonly ofProtocol: readonly Listener[];
}

/** Creates the monitors that decide whether a liveness property holds in a window. */
export function monitorsOf(
  world: World,
  remaining: World,
  scenario: Scenario,
  waivers: Waivers,
  checker: CheckLog,
): Monitors {
  const logs: ReplicatedLogs[] = [];
  const { protocol, clients } = scenario;
  const { convergesOn, leaderRole = null } = protocol;
  const replicas = replicasOf(scenario, world);
  const copies = (all: number) => protocol.copies?.(scenario.options, all) ?? all;
  const context: LivenessContext = {
    world,
    remaining,
    replicas,
    copies,
    leaderRole,
    mayStop: (operation) => waivers.coversOperation(operation),
    protocol,
    losesMessages: losesMessages(scenario),
    losesForGood: losesForGood(scenario),
    clientTimeoutUs: clients.timeoutUs,
    // A repeated update would outdate the final reads.
    clientsAskAgain: clients.from === undefined && clients.maelstrom === undefined && clients.finaleUs == null,
    clientsGoOn: scenario.clients.count > 0 && scenario.clients.untilUs === null,
    model: scenario.clients.workload?.model ?? null,
    held: convergesOn === undefined ? null : (node) => replicaState(convergesOn, world, node),
    replicatedLogs() {
      if (protocol.replicatedLog === null) throw new Error(`${protocol.name} names no replicatedLog`);
      const isLost = (node: NodeId) => !remaining.servers.includes(node);
      const watched = new ReplicatedLogs(world, protocol.replicatedLog, replicas, copies, isLost);
      logs.push(watched);
      return watched;
    },
  };
  const asksLostServers = scenario.clients.ask === 'any' && hasPermanentFault(scenario);
  const checks = allLiveness(scenario.expect).map((entry, index): Check => {
    const property = propertyOf(entry, scenario);
    const isImplied = index >= scenario.expect.eventually.length;
    const own: LivenessContext = { ...context, isImplied, hasWrittenLimit: entry.hasWrittenLimit === true };
    const monitor = validMonitor(property.name, property.create(own), checker);
    const obligation = {
      ...obligationOf(entry.property, scenario)!,
      index,
      isExpected: isExpected(entry, scenario.expect),
    };
    return { index, entry, property, monitor, obligation };
  });
  // A user's monitor may have any method, so an `onLate` in it need not be meant as that callback.
  const listening = checks.map(({ property, monitor }) =>
    isBuiltIn(property) ? monitor : withoutCallback(monitor, 'onLate'),
  );
  const ofLostServers = asksLostServers ? [requestsToLostServers(remaining, leaderRole, checks)] : [];
  const ofProtocol = checks
    .filter(({ property }) => !livenessProperties.includes(property))
    .map(({ monitor }) => monitor);
  return { checks, listeners: [...logs, ...listening, ...ofLostServers], ofProtocol };
}

/**
 * A client that chooses its server at random may ask one that is lost for good, which is like losing the request.
 * Without a leader, that choice costs nothing, because no other server could have answered.
 */
function requestsToLostServers(remaining: World, leaderRole: string | null, checks: readonly Check[]): Listener {
  const monitors = checks.map(({ monitor }) => monitor).filter((monitor) => monitor instanceof Progress);
  return {
    onSend(from, to) {
      if (!remaining.clients.includes(from) || remaining.servers.includes(to)) return;
      if (leaderRole !== null && !remaining.servers.some((node) => remaining.roleOf(node) === leaderRole)) return;
      for (const monitor of monitors) monitor.noteLoss(from);
    },
  };
}

function replicaState(convergesOn: (world: World, node: NodeId) => unknown, world: World, node: NodeId): unknown {
  try {
    return convergesOn(world, node);
  } catch (error) {
    rethrowIfInternal(error);
    throw new ConvergesOnError(`convergesOn failed for ${world.nameOf(node)}: ${stackWithinRun(error)}`);
  }
}

/**
 * Returns the monitor if it is valid. Otherwise, this function fails the run and returns a monitor that does nothing.
 */
function validMonitor(name: string, monitor: Partial<LivenessMonitor> | undefined, checker: CheckLog): LivenessMonitor {
  if (typeof monitor?.begin === 'function' && typeof monitor.end === 'function') return monitor as LivenessMonitor;
  const message = `the monitor ${name} could not begin: its create() must return an object with begin(window) and end(window)`;
  checker.record({ property: 'exception', kind: 'error', nodes: [], message, atUs: 0 });
  return { begin: () => {}, end: () => ({ kind: 'idle' }) };
}

function propertyOf({ property: name }: EventuallyExpectation, { protocol }: Scenario): LivenessProperty {
  const property = findLiveness(name, protocol);
  if (property === null) throw new Error(`${protocol.name} has no liveness property called '${name}'`);
  return property;
}
