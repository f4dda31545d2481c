import { progress } from '../../core/checkers/liveness/progress.ts';
import { crashRecovery } from '../../core/protocol/crash-recovery.ts';
import { defineProtocol } from '../../core/protocol/define.ts';
import type { NodeClass, ProtocolDefinition } from '../../core/protocol/definition.ts';
import { FILES } from '../../core/sim/disk/file-record.ts';
import { reportedLiveness, reportedSafety } from '../shared/observations/properties.ts';
import { assertions } from './events/assertions.ts';
import { isAsyncProgram, type ServerOptions } from './options.ts';
import { SettingsWriter } from './overrides.ts';
import type { Resources } from './resources.ts';
import { ServerNode } from './server-node.ts';

/** The faults that a named nemesis injects by default. */
const NEMESIS_FAULTS = ['crash', 'restart', 'kill', 'stop', 'pause', 'partition', 'isolate', 'block'];

/**
 * Defines the protocol whose nodes are servers and async programs that share the simulated TCP and UDP. With one
 * command per role, each role has one node by default, and clients contact the first role.
 */
export function defineServers(run: ServerOptions['run'], resources: Resources): ProtocolDefinition {
  const roles = Array.isArray(run) ? [] : Object.entries(run as Readonly<Record<string, readonly string[]>>);
  const first = roles[0]?.[0] ?? '';
  const settingsWriter = new SettingsWriter();
  const classOf = (role: string, [program = '']: readonly string[]): NodeClass =>
    isAsyncProgram(program)
      ? (resources.asyncProgram(program) as unknown as NodeClass)
      : class extends ServerNode {
          protected get resources() {
            return resources;
          }

          protected get settingsWriter() {
            return settingsWriter;
          }

          protected get fixedRole() {
            return role;
          }
        };
  const byRole = <Value>(valueFor: (role: string, command: readonly string[]) => Value) =>
    Object.fromEntries(roles.map(([role, command]) => [role, valueFor(role, command)]));
  return defineProtocol<never, 'Wake' | 'Resume' | 'Socket' | 'Timer' | 'Call' | 'Retransmit' | 'Signal'>({
    name: 'server',
    about: 'Nodes are programs that use sockets and files.',
    nodes: 3,
    node: (roles.length === 0 ? classOf(first, run as readonly string[]) : byRole(classOf)) as Record<
      string,
      NodeClass
    >,
    ...(roles.length > 0 && { roles: byRole(() => 1), countedRole: first, entryRole: first }),
    heldRoles: ['node', 'follower', 'candidate', 'leader'],
    leaderRole: 'leader',
    singleLeader: true,
    runsPrograms: true,
    goBuild: 'sockets',
    confinesPrograms: () => !resources.hasNative(),
    blocksInSyncs: true,
    receives: {},
    timers: { Wake: true, Resume: true, Socket: true, Timer: true, Call: true, Retransmit: true, Signal: true },
    disk: [FILES, 'store'],
    survives: [...new Set([...NEMESIS_FAULTS, ...crashRecovery])],
    nemesisFaults: NEMESIS_FAULTS,
    nodeFields: ['participants'],
    properties: [...reportedSafety, assertions],
    monitors: Object.fromEntries(reportedLiveness.map((property) => [property.name, property])),
    liveness: [progress],
  });
}
