import { BaseCoordinator, BaseParticipant } from './roles.mjs';

/** Collects the votes of `this.participants`, and chooses the outcome. See README.md. */
export class Coordinator extends BaseCoordinator {
  // Persistent state, by transaction. All other fields are reset by a crash.
  records = this.disk.map('records');

  /** Called at the first start and after each crash. */
  onStart() {}

  /** The lab calls this once for each transaction. */
  begin(_transaction) {}

  onVote(_from, _message) {}

  /** Failure reports show this. */
  status() {
    return { records: this.records.size };
  }
}

/** Gets its vote from `this.lab.vote`, and passes the outcome to `this.lab.decide`. */
export class Participant extends BaseParticipant {
  records = this.disk.map('records');

  onStart() {}

  onPrepare(_from, _message) {}

  onDecision(_from, _message) {}

  status() {
    return { records: this.records.size };
  }
}
