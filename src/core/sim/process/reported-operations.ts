import type { StandardObservation } from '../listening/observation.ts';

export type OperationObservation = Extract<StandardObservation, { kind: 'invoke' | 'ok' | 'fail' | 'info' }>;

/** Lets a server's program add its own operations to the client history. */
export interface OperationReporter {
  /** Returns a process number that no client has used in this run. Reports use the program's name for it. */
  newProcess(name?: string): number;
  /** If the node's process ends while an operation is in flight, the engine reports that its outcome is unknown. */
  report(observation: OperationObservation): void;
}
