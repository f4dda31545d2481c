import type { Violation } from '../../checkers/property.ts';
import type { FaultWatcher } from '../../faults/injector.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { NodeId } from '../../sim/message.ts';
import type { RunResult } from '../run-result.ts';

/** The checks that a plugin adds to one run, in the order in which the runner uses them. None of them changes the run. */
export interface ProgramChecks {
  /** These listeners follow the checkers and the metrics. */
  readonly observers: readonly Listener[];
  readonly faultWatcher: FaultWatcher;
  /** Whether a node may be a test, which a nemesis spares. */
  mayBeTest(node: NodeId): boolean;
  /** Returns null unless a program, or something that it asked for, has caused this exception. */
  describeError(error: unknown): ProgramFailure | null;
  /** Reports what the programs needed and the simulator lacks. Returns true if that could have caused the failure. */
  waives(failure: Pick<Violation, 'nodes' | 'message'>): boolean;
  /** Checks that the programs have started, and that the tests have finished. */
  checkPrograms(): void;
  /** Forgets what `checkPrograms` has reported, because the run has gone on. */
  withdrawProgramChecks(): void;
  /** Called at the end of the settle phase, even if the run has failed. */
  onFinished(): void;
  onExtraTimeEnded(): void;
  /** Adds how far each program has got. */
  addTo(result: RunResult): RunResult;
}

export interface ProgramFailure {
  readonly message: string;
  /** The line by which failures are grouped, if it is not the first line of the message. */
  readonly cause?: string | undefined;
  /** True if the program needed something that is not simulated, so that it is not to blame. */
  readonly isGap: boolean;
}
