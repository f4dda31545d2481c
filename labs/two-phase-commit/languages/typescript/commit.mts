import type { NodeId } from 'splitbrain';
import { BaseCoordinator, BaseParticipant, type Outcome } from './roles.mjs';

// Add the messages and fields that you need.
type Prepare = { type: 'Prepare'; transaction: string };
type Vote = { type: 'Vote'; transaction: string };
type Decision = { type: 'Decision'; transaction: string };
type Message = Prepare | Vote | Decision;
type Stored = { outcome?: Outcome };

/** Collects the votes of `this.participants`, and chooses the outcome. See README.md. */
export class Coordinator extends BaseCoordinator<Message> {
  // Persistent state, by transaction. All other fields are reset by a crash.
  records = this.disk.map<Stored>('records');

  /** Called at the first start and after each crash. */
  override onStart() {}

  /** The lab calls this once for each transaction. */
  override begin(_transaction: string) {}

  onVote(_from: NodeId, _message: Vote) {}

  /** Failure reports show this. */
  override status() {
    return { records: this.records.size };
  }
}

/** Gets its vote from `this.lab.vote`, and passes the outcome to `this.lab.decide`. */
export class Participant extends BaseParticipant<Message> {
  records = this.disk.map<Stored>('records');

  override onStart() {}

  onPrepare(_from: NodeId, _message: Prepare) {}

  onDecision(_from: NodeId, _message: Decision) {}

  override status() {
    return { records: this.records.size };
  }
}
