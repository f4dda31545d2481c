import type { Host } from '../../../core/sim/node.ts';
import type { RaftOptions } from './options.ts';
import type { Raft } from './raft.ts';

/**
 * Base class for extensions to the algorithm in Figure 2. Each extension has its own state, messages and timers, and
 * `raft.ts` calls it at the relevant steps.
 */
export abstract class Feature {
  protected readonly raft: Raft;
  protected readonly host: Host;
  protected readonly options: RaftOptions;

  constructor(raft: Raft) {
    this.raft = raft;
    this.host = raft.host;
    this.options = raft.options;
  }
}
