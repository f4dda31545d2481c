import type { BugDefinition, NodeClass } from '../../../core/protocol/definition.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { CommitOptions } from './options.ts';
import type { Participant } from './participant.ts';
import type { DecisionRecord } from './records.ts';
import type { Work } from './work.ts';

export const textbook = 'Bernstein, Hadzilacos & Goodman 1987, section';

/** The cast is safe because the concrete base class implements the abstract members of `Participant`. */
function asNode(broken: abstract new (host: Host) => Participant<CommitOptions>): NodeClass {
  return broken as unknown as NodeClass;
}

/** Planted participant bugs that apply to both two-phase and three-phase commit. */
export function participantBugs(Correct: new (host: Host) => Participant<CommitOptions>): readonly BugDefinition[] {
  /** Votes yes before the prepare record is durable, so a crash can lose a prepared transaction. */
  abstract class YesNotForced extends Correct {
    protected override prepare(work: Work): void {
      this.log.appendUnforced(this.recordOf(work, 'prepared'));
      work.phase = 'prepared';
    }
  }

  /** Releases its locks when it votes, so other transactions can read or overwrite data that is about to change. */
  abstract class LocksReleasedAtYes extends Correct {
    protected override prepare(work: Work): void {
      super.prepare(work);
      this.releaseLocks(work);
    }
  }

  /** Does not reacquire the locks of in-doubt transactions after a restart. */
  abstract class LocksForgotten extends Correct {
    protected override lockAgain(_work: Work): void {}
  }

  /** Redoes aborted transactions as well as committed ones during recovery. */
  abstract class AbortsRedone extends Correct {
    protected override recall(index: number, decision: DecisionRecord): void {
      if (decision.record === 'abort') this.redo(index, this.works.get(decision.transaction)!);
      super.recall(index, decision);
    }
  }

  return [
    {
      name: 'yes-not-forced',
      about:
        'A participant votes yes before its prepare record is durable, so a crash loses the writes that it promised to commit.',
      source: `${textbook} 7.4. A participant logs its yes vote before it sends the vote.`,
      caughtBy: 'prepared-is-durable',
      node: { participant: asNode(YesNotForced) },
    },
    {
      name: 'locks-released-at-yes',
      about: 'A participant releases its locks when it votes yes, before it has learned and logged the outcome.',
      source: `${textbook} 3.1. Strict two-phase locking holds locks until the transaction is decided.`,
      caughtBy: 'locked-until-decided',
      node: { participant: asNode(LocksReleasedAtYes) },
    },
    {
      name: 'locks-forgotten',
      about: 'A participant does not reacquire the locks of its in-doubt transactions after a restart.',
      source: `${textbook} 7.4. A participant that is in doubt after a restart blocks until it learns the outcome.`,
      caughtBy: 'locked-until-decided',
      node: { participant: asNode(LocksForgotten) },
    },
    {
      name: 'aborts-redone',
      about: 'During recovery, a participant redoes every prepared transaction, including those that aborted.',
      source: `${textbook} 6.4. Recovery redoes the writes of committed transactions.`,
      caughtBy: 'applied-is-committed',
      node: { participant: asNode(AbortsRedone) },
    },
  ];
}
