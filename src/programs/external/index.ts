import { progress } from '../../core/checkers/liveness/progress.ts';
import { crashRecovery } from '../../core/protocol/crash-recovery.ts';
import { defineProtocol } from '../../core/protocol/define.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { Reconfigure } from '../../core/sim/membership.ts';
import { checksOfReports } from '../shared/observations/library-programs.ts';
import { type Launch, startsNone } from './child.ts';
import { conventionOptions } from './conventions.ts';
import { ExternalNode } from './external-node.ts';
import { Requests } from './requests.ts';
import { services } from './services/services.ts';

/**
 * Defines the protocol whose nodes are external programs. The caller provides the function that starts the programs.
 */
export function programs(launch: Launch): ProtocolDefinition {
  return defineProtocol<Reconfigure, 'Wake' | 'Look' | 'Handshake'>({
    name: 'program',
    about: "Nodes are programs in any language that speak Maelstrom's protocol.",
    source: 'Maelstrom, doc/protocol.md',
    services,
    nodes: 3,
    node: class extends ExternalNode {
      protected readonly launch = launch;
    },
    heldRoles: ['node', 'follower', 'candidate', 'leader'],
    leaderRole: 'leader',
    runsPrograms: true,
    keepsRealTime: ({ time }) => time === 'real',
    clientBodies: (options, model) => {
      const requests = new Requests(model, options);
      return (message) => requests.originalOf(message);
    },
    options: {
      time: {
        kind: 'choice',
        about:
          'virtual for programs that use a splitbrain library, real for any other program that speaks the protocol',
        of: ['virtual', 'real'],
        default: 'virtual',
      },
      ...conventionOptions,
    },
    receives: { Reconfigure: true },
    timers: { Wake: true, Look: true, Handshake: true },
    disk: ['store'],
    survives: crashRecovery,
    nemesisFaults: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block'],
    // Few programs support membership changes, so these changes happen only if a scenario asks for them.
    survivesToo: () => ['reconfigure'],
    cooperates: ['reconfigure'],
    ...checksOfReports,
    liveness: [progress],
    workloads: [
      'lin-kv',
      'txn-list-append',
      'txn-rw-register',
      'broadcast',
      'g-set',
      'g-counter',
      'pn-counter',
      'kafka',
      'unique-ids',
      'echo',
    ],
  });
}

/** The same protocol for validation, references and pages, where no program starts. */
export function unstartedPrograms(): ProtocolDefinition {
  return programs(startsNone);
}
