import { isBuiltInBug, isBuiltInClass } from '../protocol/built-in.ts';
import type { BugDefinition, NodeClass, ProtocolDefinition } from '../protocol/definition.ts';
import type { NodeId } from '../sim/message.ts';
import type { Scenario } from './scenario.ts';

/** Returns the class that runs on the servers with a fixed role, which is the planted bug's if it has one. */
export function classOf({ protocol, bug }: Scenario, role: string | null): NodeClass | undefined {
  return classIn(bug?.node ?? protocol.node, role) ?? classIn(protocol.node, role);
}

/** Whether a bug that a derived protocol has inherited runs in place of a class that the user wrote. */
export function replacesUserClass(bug: BugDefinition, { node }: ProtocolDefinition): boolean {
  const own = typeof node === 'function' ? [[null, node] as const] : Object.entries(node);
  // A bug that names the class which the user has extended means to remove the user's changes.
  const replaces = (code: NodeClass, other?: NodeClass) => other !== undefined && !(code.prototype instanceof other);
  return (
    isBuiltInBug(bug) && own.some(([role, code]) => !isBuiltInClass(code) && replaces(code, classIn(bug.node, role)))
  );
}

function classIn(source: NodeClass | Readonly<Record<string, NodeClass>>, role: string | null): NodeClass | undefined {
  return typeof source === 'function' ? source : source[role ?? ''];
}

export function handlesRequests(node: NodeClass | undefined): boolean {
  return node !== undefined && ('onRequest' in node.prototype || 'onAnyMessage' in node.prototype);
}

/** Returns the servers that clients send requests to: those with the `entryRole`, or else all that handle requests. */
export function contactedServers(scenario: Scenario): readonly NodeId[] {
  const { nodes, protocol } = scenario;
  const all = nodes.map((_, index) => index as NodeId);
  const entries = all.filter((node) => nodes[node]!.role === protocol.entryRole);
  return entries.length > 0 ? entries : all.filter((node) => handlesRequests(classOf(scenario, nodes[node]!.role)));
}
