import { defineProtocol, type Handlers, Node, type NodeId, type Timeouts } from '../../../../src/api/index.ts';

type Message = { readonly type: 'Prepared' } | { readonly type: 'Commit' } | { readonly type: 'Abort' };

/** Two-phase commit as in the TLA+ examples (TwoPhase.tla): any enabled action may happen at any time. */
class Manager extends Node<Message> implements Handlers<Message>, Timeouts<'Decide' | 'GiveUp'> {
  private state = 'init';
  private readonly prepared = this.peers.map(() => false);

  override onStart(): void {
    this.setTimer('GiveUp', 0);
  }

  onPrepared(from: NodeId): void {
    if (this.state !== 'init') return;
    // TLC counts a step that changes nothing as a state generated; without the mark it would not be a step here.
    this.mark('step');
    this.prepared[this.peers.indexOf(from)] = true;
    if (this.prepared.every(Boolean)) this.setTimer('Decide', 0);
  }

  onCommit(): void {}

  onAbort(): void {}

  onDecideTimeout(): void {
    this.decide('Commit');
  }

  onGiveUpTimeout(): void {
    this.decide('Abort');
  }

  private decide(type: 'Commit' | 'Abort'): void {
    this.state = type;
    this.cancelTimer('Decide');
    this.cancelTimer('GiveUp');
    this.broadcast({ type });
  }
}

class Resource extends Node<Message> implements Handlers<Message>, Timeouts<'Prepare' | 'GiveUp'> {
  private state = 'working';

  override onStart(): void {
    this.setTimer('Prepare', 0);
    this.setTimer('GiveUp', 0);
  }

  private enter(state: string): void {
    this.mark('step');
    this.state = state;
    this.cancelTimer('Prepare');
    this.cancelTimer('GiveUp');
  }

  onPrepared(): void {}

  onPrepareTimeout(): void {
    this.enter('prepared');
    this.send(this.peers.at(-1)!, { type: 'Prepared' });
  }

  onGiveUpTimeout(): void {
    this.enter('aborted');
  }

  onCommit(): void {
    this.enter('committed');
  }

  onAbort(): void {
    this.enter('aborted');
  }

  override status() {
    return { state: this.state };
  }
}

export const twoPhase = defineProtocol({
  name: 'two-phase',
  about: 'Two-phase commit with as many resources as one likes.',
  source: 'github.com/tlaplus/Examples, specifications/transaction_commit',
  node: { resource: Resource, manager: Manager },
  roles: { resource: 3, manager: 1 },
  countedRole: 'resource',
  nodes: 4,
  marks: { step: 'a step was taken, whether it changes anything or not' },
  receives: { Prepared: true, Commit: true, Abort: true },
  timers: { Prepare: true, GiveUp: true, Decide: true },
});
