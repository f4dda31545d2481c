import type { Request } from '../../../core/models/client.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Tally } from '../../../core/sim/tally.ts';
import { leaderOf, nextEpoch, type Outline, outlineOf, recoveryLine, startOf } from './checkpoint.ts';
import type { CheckpointingMessage, Recover, Restore, Restored, Stopped } from './messages.ts';
import { type Input, Process } from './process.ts';

/** The state kept by the process that leads a recovery. */
interface Recovery {
  readonly stopped: Tally<readonly Outline[]>;
  readonly restored: Set<NodeId>;
  line: readonly number[] | null;
}

/**
 * Crash recovery. With logging, the crashed process rolls back alone and replays its log. Otherwise, all processes
 * stop, the restarted process computes the recovery line, and every process rolls back to it.
 */
export class RecoveringProcess
  extends Process
  implements Handlers<CheckpointingMessage | Request>, Timeouts<'Checkpoint' | 'Save' | 'Load' | 'Retry'>
{
  protected recovery: Recovery | null = null;
  protected goingBackTo = 0;

  override onStart(): void {
    if (this.epoch.value === null) {
      this.epoch.value = 0;
      this.run();
    } else if (this.isLogging) {
      this.stop();
      this.load([...this.checkpoints.keys()].at(-1) ?? 0);
    } else {
      this.leadRecovery();
    }
  }

  private stop(): void {
    this.phase = 'stopped';
    this.becomes('recovering', { epoch: this.epoch.value! });
    this.recording = null;
    this.recovery = null;
    this.isDue = false;
    for (const timer of ['Checkpoint', 'Save', 'Load']) this.cancelTimer(timer);
  }

  /**
   * Starts a recovery in which all processes roll back. The crash lost the work done since the last checkpoint, and
   * other processes may depend on that work.
   */
  private leadRecovery(): void {
    this.epoch.value = nextEpoch(this.epoch.value!, this.id, this.nodes.length);
    this.stop();
    this.recovery = { stopped: new Tally(), restored: new Set(), line: null };
    this.hasStopped(this.id, this.outlines());
    this.askAll();
    this.retryLater();
  }

  protected override askAgain(): boolean {
    this.askAll();
    return this.recovery !== null;
  }

  private askAll(): void {
    const { recovery } = this;
    if (recovery === null) return;
    const epoch = this.epoch.value!;
    for (const peer of this.peers) {
      if (!recovery.stopped.has(peer)) this.send(peer, { type: 'Recover', epoch });
      else if (recovery.line !== null && !recovery.restored.has(peer))
        this.send(peer, { type: 'Restore', epoch, line: recovery.line });
    }
  }

  onRecover(from: NodeId, { epoch }: Recover): void {
    if (epoch < this.epoch.value!) return;
    if (epoch > this.epoch.value!) {
      if (this.recovery !== null) this.mark('recovery-taken-over');
      this.epoch.value = epoch;
      this.stop();
    }
    if (this.phase === 'stopped') this.send(from, { type: 'Stopped', epoch, checkpoints: this.outlines() });
  }

  /** Every process has the initial state as checkpoint 0. */
  private outlines(): readonly Outline[] {
    const start = outlineOf(0, startOf(this.nodes.length));
    return [start, ...[...this.checkpoints.keys()].map((number) => outlineOf(number, this.checkpoints.get(number)!))];
  }

  onStopped(from: NodeId, message: Stopped): void {
    if (this.isOfNow(message)) this.hasStopped(from, message.checkpoints);
  }

  private hasStopped(process: NodeId, checkpoints: readonly Outline[]): void {
    const { recovery } = this;
    if (recovery === null || recovery.line !== null) return;
    recovery.stopped.set(process, checkpoints);
    if (recovery.stopped.size < this.nodes.length) return;
    recovery.line = this.lineOf(this.nodes.map((node) => recovery.stopped.get(node)!));
    this.load(recovery.line[this.id]!);
    this.askAll();
  }

  protected lineOf(outlines: readonly (readonly Outline[])[]): readonly number[] {
    return recoveryLine(outlines, this.isCoordinated ? 'coordinated' : 'uncoordinated');
  }

  onRestore(from: NodeId, message: Restore): void {
    if (!this.isOfNow(message)) return;
    if (this.phase === 'stopped') this.load(message.line[this.id]!);
    else if (this.phase !== 'loading') this.send(from, { type: 'Restored', epoch: message.epoch });
  }

  private load(number: number): void {
    this.phase = 'loading';
    this.goingBackTo = number;
    this.setTimer('Load', this.draw(this.options.load));
  }

  onLoadTimeout(): void {
    this.rollBackTo(this.goingBackTo);
    const epoch = this.epoch.value!;
    if (!this.isLogging && this.recovery === null) this.send(leaderOf(epoch, this.nodes), { type: 'Restored', epoch });
    this.run();
  }

  private rollBackTo(number: number): void {
    this.observe({ kind: 'checkpoint:restored', number });
    if ([...this.checkpoints.keys()].some((other) => other > number)) {
      this.mark(this.isCoordinated ? 'unfinished-checkpoint-dropped' : 'domino');
    }
    const { till, position, underWay, logged } = this.checkpoints.get(number) ?? startOf(this.nodes.length);
    this.drop((other) => other !== number);
    this.till = till;
    this.tillThen = till;
    this.latest = number;
    this.complete = number;
    this.saved.clear();
    this.outputs.clear();
    this.channels.reset(this.epoch.value!, position);
    if (!this.channels.isConfirmed) this.retryLater();
    underWay.forEach((messages, from) => {
      for (const message of messages) this.take(from as NodeId, message);
    });
    for (const input of this.isLogging ? this.inputs.slice(logged + 1, this.inputs.length) : []) this.replay(input);
  }

  private replay(input: Input): void {
    if ('request' in input) {
      this.carryOut(input.request);
    } else {
      this.channels.taken(input.from);
      this.receive(input.from, input.payment);
    }
  }

  onRestored(from: NodeId, message: Restored): void {
    if (!this.isOfNow(message) || this.recovery === null) return;
    this.recovery.restored.add(from);
    if (this.recovery.restored.size === this.peers.length) this.recovery = null;
  }
}
