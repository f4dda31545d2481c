import { Node } from 'splitbrain';

export default class Synod extends Node {
  promised = this.disk.map('promised');
  accepted = this.disk.map('accepted');
  round = this.disk.cell('round', 0);

  majority = Math.floor(this.nodes.length / 2) + 1;
  proposals = new Map();
  chosen = new Map();
  waiting = new Map();

  onRequest(client, request) {
    const { key, value } = request.operation;
    if (this.chosen.has(key)) return this.respond(client, request, this.chosen.get(key));
    this.waiting.set(key, [...(this.waiting.get(key) ?? []), { client, request }]);
    if (!this.proposals.has(key)) this.propose(key, value);
  }

  respond(client, { session, sequence }, value) {
    this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value } });
  }

  propose(key, value) {
    this.round.value += 1;
    const ballot = this.round.value * this.nodes.length + this.id;
    this.proposals.set(key, { ballot, value, highest: -1, promises: [], votes: [] });
    for (const node of this.nodes) this.send(node, { type: 'Prepare', key, ballot });
    this.setTimer('Retry', 50_000 + Math.floor(this.random() * 100_000), key);
  }

  onRetryTimeout(key) {
    if (this.proposals.has(key)) this.propose(key, this.proposals.get(key).value);
  }

  /** Returns false, and tells the proposer, if a higher ballot was promised. */
  admits(from, key, ballot) {
    const promised = this.promised.get(key) ?? -1;
    if (ballot < promised) this.send(from, { type: 'Reject', promised });
    return ballot >= promised;
  }

  onReject(_from, { promised }) {
    this.round.value = Math.max(this.round.value, Math.floor(promised / this.nodes.length));
  }

  onPrepare(from, { key, ballot }) {
    if (this.chosen.has(key)) return this.send(from, { type: 'Chosen', key, value: this.chosen.get(key) });
    if (!this.admits(from, key, ballot)) return;
    this.promised.set(key, ballot);
    this.send(from, { type: 'Promise', key, ballot, accepted: this.accepted.get(key) ?? null });
  }

  onPromise(from, { key, ballot, accepted }) {
    const proposal = this.proposals.get(key);
    if (proposal?.ballot !== ballot || proposal.promises.length >= this.majority) return;
    if (!proposal.promises.includes(from)) proposal.promises.push(from);
    if (accepted !== null && accepted.ballot > proposal.highest) {
      proposal.highest = accepted.ballot;
      proposal.value = accepted.value;
    }
    if (proposal.promises.length < this.majority) return;
    for (const node of this.nodes) this.send(node, { type: 'Accept', key, ballot, value: proposal.value });
  }

  onAccept(from, { key, ballot, value }) {
    const isAdmitted = this.admits(from, key, ballot);
    if (!isAdmitted) return;
    this.promised.set(key, ballot);
    this.accepted.set(key, { ballot, value });
    this.send(from, { type: 'Accepted', key, ballot });
  }

  onAccepted(from, { key, ballot }) {
    const proposal = this.proposals.get(key);
    if (proposal?.ballot !== ballot) return;
    if (!proposal.votes.includes(from)) proposal.votes.push(from);
    if (proposal.votes.length < this.majority) return;
    this.broadcast({ type: 'Chosen', key, value: proposal.value });
    this.onChosen(from, { key, value: proposal.value });
  }

  onChosen(_from, { key, value }) {
    this.chosen.set(key, value);
    this.proposals.delete(key);
    this.learned(key, value);
  }

  learned(key, value) {
    for (const { client, request } of this.waiting.get(key) ?? []) this.respond(client, request, value);
    this.waiting.delete(key);
  }
}
