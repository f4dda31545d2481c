import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Checkpoint, Outline } from './checkpoint.ts';
import type { Marker } from './messages.ts';
import { receive } from './payments.ts';
import type { Input, Recording } from './process.ts';
import { RecoveringProcess } from './recovery.ts';

/** Saves the live process state instead of a copy that was made when the checkpoint began. */
class SharesItsState extends RecoveringProcess {
  protected override contentOf({ underWay }: Recording): Checkpoint {
    return this.copy(underWay);
  }
}

/** Processes a marker message as soon as it arrives, ahead of earlier messages in the same channel. */
class ReordersMarkers extends RecoveringProcess {
  override onMarker(from: NodeId, marker: Marker): void {
    if (this.isOfNow(marker) && this.phase === 'running') {
      if (marker.checkpoint > this.latest) this.begin(marker.checkpoint);
      if (marker.checkpoint === this.recording?.number) this.recording.open.delete(from);
      this.saveIfComplete();
    }
    super.onMarker(from, marker);
  }
}

/** Saves the process state but not the channel state. */
class ForgetsChannels extends RecoveringProcess {
  protected override noteUnderWay(): void {}
}

/** Replies to clients before the result is safe from rollback. */
class AnswersEarly extends RecoveringProcess {
  protected override isFinal(): boolean {
    return true;
  }
}

/** Accepts messages that were sent before the last rollback. */
class AcceptsOldEpochs extends RecoveringProcess {
  protected override isOfNow(): boolean {
    return true;
  }
}

/** Rolls each process back to its own latest checkpoint. */
class IgnoresRecoveryLine extends RecoveringProcess {
  protected override lineOf(outlines: readonly (readonly Outline[])[]): readonly number[] {
    return outlines.map((own) => own.at(-1)!.number);
  }
}

/** Continues after logging an input, without waiting for the log to be durable. */
class LogsAsynchronously extends RecoveringProcess {
  protected override log(input: Input): void {
    this.inputs.appendUnforced(input);
  }
}

/** Pays a random amount, so a replay diverges from the original execution. */
class PaysRandomly extends RecoveringProcess {
  protected override payTo(to: NodeId, amount: number): void {
    const paid = this.random() < 0.5 ? amount : 0;
    this.till = receive(this.till, amount - paid);
    super.payTo(to, paid);
  }
}

const snapshots = 'Chandy & Lamport, "Distributed Snapshots", 1985';
const survey = 'Elnozahy et al., "A Survey of Rollback-Recovery Protocols", 2002';

export const checkpointingBugs: readonly BugDefinition[] = [
  {
    name: 'shares-its-state',
    about:
      'A checkpoint shares state with the running process, so it includes changes that were made after the checkpoint was taken.',
    source: `${snapshots}: the state is recorded before a marker is sent`,
    caughtBy: 'consistent-cut',
    shownBy: 'one-crash',
    node: SharesItsState,
  },
  {
    name: 'hurries-markers',
    about: 'Markers are processed ahead of messages that were sent before them.',
    source: `${snapshots}: channels are FIFO`,
    caughtBy: 'consistent-cut',
    shownBy: 'one-crash',
    node: ReordersMarkers,
  },
  {
    name: 'forgets-channels',
    about: 'Checkpoints omit the messages that were in flight when the checkpoint was taken.',
    source: `${snapshots}: the state of a channel`,
    caughtBy: 'consistent-cut',
    shownBy: 'one-crash',
    node: ForgetsChannels,
  },
  {
    name: 'answers-early',
    about: 'A process acknowledges payments that are not yet in a checkpoint.',
    source: `${survey}: output commit`,
    caughtBy: 'output-once',
    shownBy: 'one-crash',
    node: AnswersEarly,
  },
  {
    name: 'hears-the-past',
    about: 'Messages sent before a rollback are accepted after it.',
    source: `${survey}: delayed messages after a rollback`,
    caughtBy: 'money-conserved',
    shownBy: 'late-messages',
    node: AcceptsOldEpochs,
  },
  {
    name: 'each-to-its-own',
    about:
      'Each process rolls back to its latest checkpoint, even if the other processes have not saved the corresponding checkpoint.',
    source: `${survey}: the recovery line`,
    caughtBy: 'consistent-cut',
    shownBy: 'one-crash',
    node: IgnoresRecoveryLine,
  },
  {
    name: 'logs-at-leisure',
    about: 'A process sends messages before the input that caused them is durably logged.',
    source: `${survey}: pessimistic logging`,
    caughtBy: 'output-once',
    shownBy: 'logged-messages',
    node: LogsAsynchronously,
  },
  {
    name: 'tosses-coins',
    about: 'Processing is nondeterministic, so replaying the log produces a different result.',
    source: `${survey}: piecewise determinism`,
    caughtBy: 'money-conserved',
    shownBy: 'logged-messages',
    node: PaysRandomly,
  },
];
