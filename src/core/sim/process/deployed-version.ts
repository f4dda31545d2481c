import type { NodeId } from '../message.ts';
import type { Program } from '../node-plan.ts';

/**
 * A deployment that overrides a node's original code or configuration. The version takes effect the next time the
 * process starts.
 */
export interface DeployedVersion {
  /** The ID used to roll back this version. */
  readonly deployment: number;
  /** The protocol options that this version overrides. */
  readonly options: Readonly<Record<string, unknown>>;
  /**
   * The node class with a planted bug (one per fixed role, if the protocol has roles), or null to keep the current
   * code.
   */
  readonly program: Program | Readonly<Record<string, Program>> | null;
  /** The identity that the node is misconfigured to use, if any. */
  readonly identity: NodeId | null;
  /** Maps an intended recipient to the node that actually receives the message. */
  readonly addresses: ReadonlyMap<NodeId, NodeId>;
}

/** Returns the class to instantiate for the next process. */
export function programOf(
  { node, role }: { readonly node: Program; readonly role: string },
  versions: readonly DeployedVersion[],
) {
  const own = versions.findLast(({ program }) => program !== null)?.program ?? node;
  return typeof own === 'function' ? own : (own[role] ?? node);
}

/** Returns the options for the next process. Later versions override earlier ones. */
export function optionsOf(planned: unknown, versions: readonly DeployedVersion[]): unknown {
  if (versions.length === 0) return planned;
  return Object.assign({}, planned, ...versions.map(({ options }) => options));
}
