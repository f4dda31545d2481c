import { nearest } from '../../base/text/nearest.ts';
import type { ProtocolDefinition } from '../../protocol/definition.ts';
import type { NodeDisk } from '../../sim/disk/node-disk.ts';
import { StoredLog } from '../../sim/disk/stored-log.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/** Compares the role and log names that nodes use with the names in the protocol definition, to catch misspellings. */
export class DefinitionWatch implements Listener {
  private readonly world: World;
  private readonly protocol: ProtocolDefinition;
  /** How often a node has entered each role. */
  readonly entered = new Map<string, number>();

  constructor(world: World, protocol: ProtocolDefinition) {
    this.world = world;
    this.protocol = protocol;
  }

  onRole(_node: NodeId, { role }: Observations['role']): void {
    this.entered.set(role, (this.entered.get(role) ?? 0) + 1);
  }

  /** Call this method after the run has ended. */
  warnings(): readonly string[] {
    return [...this.misspelledRoles(), ...this.misspelledLog()];
  }

  /**
   * Nodes may enter roles that the protocol does not declare, so an undeclared role is reported only if its name
   * resembles a declared role that was never used.
   */
  private misspelledRoles(): readonly string[] {
    const { heldRoles, roles = {} } = this.protocol;
    const unlisted = [...this.entered.keys()].filter(
      (role) => !heldRoles.includes(role) && !Object.hasOwn(roles, role),
    );
    return heldRoles.flatMap((role) => {
      const meant = this.entered.has(role) || unlisted.length === 0 ? null : nearest(role, unlisted);
      return meant === null ? [] : [`heldRoles: no node becomes '${role}'. Did you mean '${meant}'?`];
    });
  }

  private misspelledLog(): readonly string[] {
    const { replicatedLog, disk } = this.protocol;
    if (replicatedLog === null) return [];
    const files = this.world.servers.flatMap((node) => (this.world.diskOf(node) as NodeDisk).files);
    const written = [
      ...new Set(files.filter((file) => file instanceof StoredLog && file.length > 0).map(({ name }) => name)),
    ];
    if (written.length === 0 || written.includes(replicatedLog) || disk.includes(replicatedLog)) return [];
    const meant = nearest(replicatedLog, written);
    const hint = meant === null ? `Nodes wrote to: ${written.join(', ')}` : `Did you mean '${meant}'?`;
    return [`replicatedLog: no node wrote to a log '${replicatedLog}'. ${hint}`];
  }
}
