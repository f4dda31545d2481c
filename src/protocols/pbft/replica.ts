import type { Request } from '../../models/client.js';
import { hashOf } from '../../sim/hash.js';
import type { Handlers, NodeId, Timeouts } from '../../sim/message.js';
import { Tally } from '../../sim/tally.js';
import type { Status } from '../../sim/world.js';
import { digestOf, isStable } from './certificates.js';
import type { Digest, Executed, PbftMessage, Progress, StableCheckpoint, State } from './messages.js';
import { tallyOf } from './normal-case.js';
import { ViewChanges } from './view-changes.js';

/** How far another replica said it was, and what had a number here at that time. */
interface Standing {
  readonly executed: number;
  readonly last: number;
}

/**
 * One of n = 3f + 1 replicas, f of which may say anything. What a single one says is believed only where f others could not
 * make it up. Sections are those of Castro & Liskov 1999. How a request is served stands in `normal-case.ts`, what is kept of it in
 * `checkpoints.ts`, and who is primary in `view-changes.ts`; here replicas help who has missed something.
 */
export class Replica extends ViewChanges implements Handlers<PbftMessage | Request>, Timeouts<'Patience' | 'Progress'> {
  /** By sequence number: who said what he had executed there. */
  protected readonly witnesses = new Map<number, Tally<Digest>>();
  /** How far the others said they were. */
  protected readonly heard = new Tally<Standing>();

  override onStart(): void {
    const { number, state } = this.checkpoint.value;
    if (number > 0) this.machine.restore(number, state);
    for (let next = number + 1; next <= this.executed.length; next += 1)
      this.apply(next, this.executed.at(next)!.order);
    this.last = this.executed.length;
    for (const each of this.accepted.keys()) this.noteNumber(this.accepted.get(each)!);
    this.announce();
    if (!this.view.value.isEntered) this.askForView();
    this.setTimer('Progress', this.options.progress);
  }

  onProgressTimeout(): void {
    const { number: view, isEntered } = this.view.value;
    this.broadcast({
      type: 'Progress',
      view,
      isEntered,
      executed: this.executed.length,
      stable: this.checkpoint.value.number,
    });
    if (!isEntered) this.broadcast({ type: 'ViewChange', change: this.changes.get(this.id)! });
    if (this.waitingSince !== null && this.now() - this.waitingSince >= this.options.progress) {
      for (const order of this.waiting.values()) this.forward(order);
    }
    this.setTimer('Progress', this.options.progress);
  }

  /** Helps who still lacks what there was when it last said so: the rest may be on its way. */
  onProgress(from: NodeId, progress: Progress): void {
    const { view, isEntered, executed, stable } = progress;
    const { number } = this.view.value;
    const before = this.heard.get(from);
    this.heard.set(from, { executed, last: this.last });
    if (before?.executed !== executed) return;
    const lagsBehind = view < number || (view === number && !isEntered);
    if (lagsBehind && this.view.value.isEntered) this.send(from, { type: 'NewView', opening: this.opening.value! });
    const checkpoint = this.checkpoint.value;
    // Also to who lacks only the proof: nobody repeats the messages of a stable checkpoint, and without it the water marks stay.
    if (Math.min(stable, executed) < checkpoint.number) this.send(from, { type: 'State', checkpoint });
    if (executed >= checkpoint.number)
      for (let next = executed + 1; next <= before.last; next += 1) this.sayAgain(from, next);
    for (const [number, said] of this.positions) {
      const position = said.get(this.id);
      if (position !== undefined && number <= before.last) this.send(from, { type: 'Checkpoint', position });
    }
  }

  /** All that it has to say of a number. */
  protected sayAgain(to: NodeId, number: number): void {
    const done = this.executed.at(number);
    if (done !== undefined) this.send(to, { type: 'Executed', number, order: done.order });
    const proposal = this.accepted.get(number);
    if (proposal === undefined || !this.isIn(proposal.statement.content.view)) return;
    this.send(to, proposal);
    const prepare = tallyOf(this.prepares, number).get(this.id);
    if (prepare !== undefined) this.send(to, { type: 'Prepare', statement: prepare });
    const commit = tallyOf(this.commits, number).get(this.id);
    if (commit !== undefined) this.send(to, commit);
  }

  /** f + 1 replicas that say the same are not all lying. */
  onExecuted(from: NodeId, { number, order }: Executed): void {
    if (number <= this.executed.length) return;
    if (tallyOf(this.witnesses, number).hear(from, digestOf(order)) < this.enoughWitnesses()) return;
    this.committed.set(number, order);
    this.execute();
  }

  protected enoughWitnesses(): number {
    return this.faulty + 1;
  }

  /** Section 4.3 proves a state by the signatures of those who have it. */
  onState(_from: NodeId, { checkpoint }: State): void {
    const { number, digest, proof, state } = checkpoint;
    if (number <= Math.min(this.checkpoint.value.number, this.executed.length)) return;
    if (!isStable(this, { number, digest }, proof) || digest !== hashOf(JSON.stringify(state))) {
      this.mark('forgery-refused');
      return;
    }
    if (number <= this.executed.length) {
      this.stabilise(checkpoint);
      return;
    }
    this.mark('state-transferred');
    this.executed.truncate(this.executed.firstIndex - 1);
    this.machine.restore(number, state);
    this.stabilise(checkpoint);
    for (const [each, { client, request }] of [...this.waiting]) {
      if (this.machine.answersAgain(client, request)) this.isServed(each);
    }
    this.execute();
  }

  protected override stabilise(checkpoint: StableCheckpoint): void {
    for (const number of [...this.witnesses.keys()]) if (number <= checkpoint.number) this.witnesses.delete(number);
    super.stabilise(checkpoint);
  }

  override status(): Status {
    const { number, isEntered } = this.view.value;
    return {
      view: number,
      isEntered,
      executed: this.executed.length,
      stable: this.checkpoint.value.number,
      waiting: this.waiting.size,
    };
  }
}
