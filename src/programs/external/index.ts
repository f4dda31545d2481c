import { progress } from '../../core/checkers/liveness/progress.js';
import { crashRecovery } from '../../core/protocol/crash-recovery.js';
import { defineProtocol } from '../../core/protocol/define.js';
import type { ProtocolDefinition } from '../../core/protocol/definition.js';
import type { Reconfigure } from '../../core/sim/membership.js';
import { checksOfReports } from '../shared/observations/library-programs.js';
import { type Launch, startsNone } from './child.js';
import { conventionOptions } from './conventions.js';
import { ExternalNode } from './external-node.js';
import { Requests } from './requests.js';
import { services } from './services/services.js';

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
