import type { Membership } from '../membership.js';
import type { NodeId } from '../message.js';
import type { Network } from '../network/network.js';
import type { Outbox } from '../network/outbox.js';
import type { Transport } from '../network/transport.js';
import type { Signatures } from '../signatures.js';
import type { DrawnPhase } from '../time/timer-phase.js';
import type { TimerService } from '../time/timer-service.js';
import type { Executor } from './executor.js';
import type { Machine } from './machine.js';
import type { NodeFacts } from './node-facts.js';
import type { ProgramLog } from './programs.js';
import type { ServiceManager } from './service-manager.js';
import type { Termination } from './termination.js';
import type { WorkService } from './work.js';

/** The part of a `Simulation` to which a host passes its process's calls. */
export interface HostServices {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly services: readonly NodeId[];
  readonly membership: Membership;
  readonly isStartingUp: boolean;
  nameOf(node: NodeId): string;
  plays(node: NodeId, role: string): boolean;
  programPhaseOf(machine: Machine): DrawnPhase | null;

  readonly network: Network;
  readonly outbox: Outbox;
  readonly transport: Transport;
  readonly signatures: Signatures;
  readonly timers: TimerService;
  readonly work: WorkService;
  readonly executor: Executor;
  readonly termination: Termination;
  readonly serviceManager: ServiceManager;

  warnings: readonly string[];
  readonly facts: NodeFacts;
  readonly programs: ProgramLog;
}
