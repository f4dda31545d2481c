import type { Membership } from '../membership.ts';
import type { NodeId } from '../message.ts';
import type { Network } from '../network/network.ts';
import type { Outbox } from '../network/outbox.ts';
import type { Transport } from '../network/transport.ts';
import type { Signatures } from '../signatures.ts';
import type { DrawnPhase } from '../time/timer-phase.ts';
import type { TimerService } from '../time/timer-service.ts';
import type { Executor } from './executor.ts';
import type { Machine } from './machine.ts';
import type { NodeFacts } from './node-facts.ts';
import type { ProgramLog } from './programs.ts';
import type { ServiceManager } from './service-manager.ts';
import type { Termination } from './termination.ts';
import type { WorkService } from './work.ts';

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
