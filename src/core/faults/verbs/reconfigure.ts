import { isReflectedIn, type Reconfigure } from '../../sim/membership.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { Draws } from '../../sim/random/draws.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { World } from '../../sim/world.ts';
import { defineFault } from '../definition.ts';
import { hitBy } from '../hit.ts';
import { currentLeader } from '../targets.ts';

/** How long the operator waits before checking the result and retrying. */
export const RETRY_INTERVAL: Microseconds = 500_000;

/**
 * Simulates an operator who retries until the change is made, because the node that received the request may have
 * failed. Requests go to the leader, or to each member in turn if the protocol has no leader.
 */
export const reconfigure = defineFault({
  verb: 'reconfigure',
  explored: 'changes',
  noun: 'reconfiguration',
  about:
    'Changes the membership, if the protocol supports it. `add` adds a node, `remove` removes a member, and `transfer` transfers ' +
    'leadership to a node. `remove` and `transfer` also accept a role. In Raft, `addLearner` adds a non-voting node, and `promote` makes it a member. The request goes to the leader and is retried until it has taken effect once.',
  example: '{ at: 2s, reconfigure: { add: n6 } }',
  subject: 'membership',
  modifiers: {
    expected: {
      kind: 'choice',
      about:
        'the expected outcome. Use `refused` for an invalid request, such as adding an existing member; such a request is sent only once',
      default: 'made',
      of: ['made', 'refused'],
    },
    once: {
      kind: 'flag',
      about: 'sends the request only once, even if it does not take effect',
      default: false,
    },
  },
  drawn: { timed: 1.5, aimed: 0, entry: (draws, { servers }) => ({ reconfigure: drawnChange(draws, servers) }) },
  momentary: true,
  needsProtocol: true,
  judgedBy: ({ expected }) => (expected === 'refused' ? 'refused-commands' : null),
  hit: (context, { subject }) =>
    requestTarget(context.world, context.leaderRole, 0) === null ? null : hitBy(context, subject),
  isFulfilled: (simulation, { entry, nodes, leaderRole }) =>
    isMade(simulation, { ...entry.subject, node: nodes[0]! }, requestTarget(simulation, leaderRole, 0)),
  tick(simulation, { entry, nodes, leaderRole }, count) {
    const { change, asLearner } = entry.subject;
    const node = nodes[0]!;
    const asked = requestTarget(simulation, leaderRole, count);
    if (entry.modifiers.expected === 'refused') {
      if (asked !== null && change !== 'transfer')
        simulation.requestInvalidChange(asked, { type: 'Reconfigure', change, node });
      return null;
    }
    const request: Reconfigure = { type: 'Reconfigure', change, node, ...(asLearner && { asLearner }) };
    if (isMade(simulation, request, asked)) return null;
    if (asked !== null) simulation.inject(asked, asked, request);
    return entry.modifiers.once === true ? null : RETRY_INTERVAL;
  },
});

/** Chooses a random change: removing a member, transferring leadership to a member, or adding one of two new nodes. */
function drawnChange(draws: Draws, servers: readonly string[]): Readonly<Record<string, string>> {
  const number = Math.floor(draws.between(0, servers.length + 2));
  if (number < servers.length) return { [draws.pick(['remove', 'transfer'])]: servers[number]! };
  return { add: `${servers[0]!.replace(/\d+$/, '')}${number + 1}` };
}

function requestTarget(world: World, leaderRole: string | null, count: number): NodeId | null {
  if (leaderRole !== null) return currentLeader(world, leaderRole);
  const running = world.members.filter((node) => world.isUp(node));
  return running[count % running.length] ?? null;
}

/** A leadership transfer requires the protocol to have a leader role. The validator checks this requirement. */
function isMade(simulation: Simulation, request: Omit<Reconfigure, 'type'>, holder: NodeId | null): boolean {
  const { change, node } = request;
  if (change === 'transfer') return holder === node || !simulation.members.includes(node);
  return isReflectedIn(simulation.membership, request);
}
