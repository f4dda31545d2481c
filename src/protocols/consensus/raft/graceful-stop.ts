import { Feature } from './feature.ts';
import { mayLead } from './priority.ts';

/** Handles the `stop` fault. A leader transfers leadership before it exits (thesis, section 3.10). */
export class GracefulStop extends Feature {
  private isStopping = false;

  begin(): void {
    const { raft } = this;
    this.isStopping = true;
    if (raft.role === 'leader' && this.options.transferOnStop) {
      const [successor] = raft.others
        .filter((other) => raft.checkQuorum.isInTouch(other) && mayLead(raft.progress[other]!))
        .sort(
          (a, b) =>
            raft.progress[b]!.matchIndex - raft.progress[a]!.matchIndex ||
            raft.progress[b]!.heardAt - raft.progress[a]!.heardAt,
        );
      if (successor !== undefined) raft.transfer.begin(successor);
    }
    this.exitIfDone();
  }

  /** Exits once the leadership transfer has succeeded or timed out. */
  exitIfDone(): void {
    if (this.isStopping && !this.raft.transfer.isUnderWay) this.host.exit?.();
  }
}
