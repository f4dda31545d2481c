import { ReplicatedMachine } from 'splitbrain';
import Synod from './synod.mjs';

export default class Log extends Synod {
  machine = new ReplicatedMachine(this.host);
  chosen = this.disk.map('chosen');
  /** The latest request of each waiting client. */
  pending = new Map();

  onStart() {
    this.learned();
  }

  onRequest(client, request) {
    this.pending.set(client, request);
    this.learned();
  }

  learned() {
    const { machine, chosen, pending } = this;
    while (chosen.has(machine.applied + 1)) machine.apply(machine.applied + 1, chosen.get(machine.applied + 1));
    for (const [client, request] of pending) if (machine.answersAgain(client, request)) pending.delete(client);
    const next = machine.applied + 1;
    if (pending.size > 0 && !this.proposals.has(next)) this.propose(next, [...pending.values()][0]);
  }
}
