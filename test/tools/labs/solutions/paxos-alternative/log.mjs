import { Node, ReplicatedMachine } from 'splitbrain';

/** Multi-Paxos with a stable leader, which runs phase 1 once for all indexes and fills holes with no-ops. */
export default class Log extends Node {
  promised = this.disk.cell('promised', -1);
  votes = this.disk.map('votes');
  machine = new ReplicatedMachine(this.host);
  chosen = new Map();
  leader = null;
  heardAt = this.now();
  patience = 200_000;
  /** The state of this server's own ballot, while it is the highest that the server knows. */
  term = null;

  onStart() {
    this.onTickTimeout();
  }

  onTickTimeout() {
    this.setTimer('Tick', 40_000);
    if (this.term?.isLeading) {
      this.broadcast({ type: 'Beat', ballot: this.term.ballot, applied: this.machine.applied, sentAt: this.now() });
      for (const index of this.term.open.keys()) this.offer(index);
    } else if (this.now() - this.heardAt > this.patience + this.random() * 400_000) this.campaign();
  }

  campaign() {
    const ballot = (Math.floor(this.promised.value / this.nodes.length) + 1) * this.nodes.length + this.id;
    this.admits(ballot);
    const first = this.machine.applied + 1;
    this.term = { ballot, first, joined: new Set(), best: new Map(), open: new Map(), isLeading: false };
    for (const node of this.nodes) this.send(node, { type: 'Scout', ballot, first });
  }

  admits(ballot) {
    if (ballot < this.promised.value) return false;
    this.heardAt = this.now();
    if (ballot === this.promised.value) return true;
    this.promised.value = ballot;
    this.leader = null;
    this.term = null;
    this.machine.forgetClients();
    return true;
  }

  onScout(from, { ballot, first }) {
    if (!this.admits(ballot)) return;
    const votes = [...this.votes.keys()].filter((index) => index >= first).map((index) => this.votes.get(index));
    this.send(from, { type: 'Adopted', ballot, votes });
  }

  onAdopted(from, { ballot, votes }) {
    const { term } = this;
    if (term?.ballot !== ballot || term.isLeading) return;
    for (const vote of votes)
      if (vote.ballot > (term.best.get(vote.index)?.ballot ?? -1)) term.best.set(vote.index, vote);
    if (2 * term.joined.add(from).size <= this.nodes.length) return;
    term.isLeading = true;
    term.next = term.first;
    const last = Math.max(0, ...term.best.keys());
    while (term.next <= last) this.assign(term.best.get(term.next)?.command ?? null);
  }

  onRequest(client, request) {
    if (!this.term?.isLeading) return this.machine.redirect(client, request, this.leader);
    if (this.machine.answersAgain(client, request)) return;
    this.machine.answerWhenApplied(this.term.next, client);
    this.assign(request);
  }

  assign(command) {
    this.term.open.set(this.term.next, { command, voters: new Set() });
    this.offer(this.term.next++);
  }

  offer(index) {
    const { command, voters } = this.term.open.get(index);
    const vote = { index, ballot: this.term.ballot, command };
    for (const node of this.nodes) if (!voters.has(node)) this.send(node, { type: 'Offer', vote });
  }

  onOffer(from, { vote }) {
    if (!this.admits(vote.ballot)) return this.send(from, { type: 'Preempted', ballot: this.promised.value });
    this.votes.set(vote.index, vote);
    this.send(from, { type: 'Voted', index: vote.index, ballot: vote.ballot });
  }

  onPreempted(_from, { ballot }) {
    this.admits(ballot);
  }

  onVoted(from, { index, ballot }) {
    const slot = this.term?.ballot === ballot ? this.term.open.get(index) : undefined;
    if (slot === undefined || 2 * slot.voters.add(from).size <= this.nodes.length) return;
    this.term.open.delete(index);
    this.onLearn(this.id, { first: index, commands: [slot.command] });
  }

  onBeat(from, { ballot, applied }) {
    if (!this.admits(ballot)) return this.send(from, { type: 'Preempted', ballot: this.promised.value });
    this.leader = from;
    if (applied > this.machine.applied) this.send(from, { type: 'Behind', first: this.machine.applied + 1 });
  }

  onBehind(from, { first }) {
    const commands = [];
    for (let index = first; index <= this.machine.applied; index += 1) commands.push(this.chosen.get(index));
    this.send(from, { type: 'Learn', first, commands });
  }

  onLearn(_from, { first, commands }) {
    const { machine, chosen } = this;
    for (const [offset, command] of commands.entries()) chosen.set(first + offset, command);
    while (chosen.has(machine.applied + 1)) machine.apply(machine.applied + 1, chosen.get(machine.applied + 1));
  }
}
