import { Node, ReplicatedMachine } from 'splitbrain';

/** Decides on a timer and pushes its views. A member is a replica with the number of times that it has started. */
export class ViewService extends Node {
  view = { number: 0, primary: null, backup: null };
  confirmed = 0;
  reports = new Map();

  onStart() {
    this.setTimer('Review', 30_000);
  }

  onReport(from, { boot, synced }) {
    if (boot < (this.reports.get(from)?.boot ?? 0)) return;
    this.reports.set(from, { id: from, boot, age: 0 });
    if (synced === this.view.number) this.confirmed = synced;
  }

  onReviewTimeout() {
    this.setTimer('Review', 30_000);
    const live = [...this.reports.values()].filter((report) => report.age++ < 6).map(({ id, boot }) => ({ id, boot }));
    const isLive = (member) => live.some(({ id, boot }) => id === member?.id && boot === member.boot);
    const { number, primary, backup } = this.view;
    const spare = live.find(({ id }) => id !== primary?.id && (id !== backup?.id || !isLive(backup))) ?? null;
    let next = null;
    if (primary === null) next = spare && [spare, null];
    else if (!isLive(primary)) next = isLive(backup) && this.confirmed === number ? [backup, spare] : null;
    else if (!isLive(backup) && (backup ?? spare) !== null) next = [primary, spare];
    if (next !== null) this.view = { number: number + 1, primary: next[0], backup: next[1] };
    this.broadcast({ type: 'Assign', view: this.view });
  }
}

/** The primary pipelines commands, and the backup acknowledges them cumulatively. */
export class Replica extends Node {
  boots = this.disk.cell('boots', 0);
  machine = new ReplicatedMachine(this.host);
  view = { number: 0, primary: null, backup: null };
  synced = -1;
  pending = [];

  onStart() {
    this.boots.value += 1;
    this.becomes('idle', { epoch: 0 });
    this.onPulseTimeout();
  }

  is(role) {
    return this.view[role]?.id === this.id && this.view[role].boot === this.boots.value;
  }

  onPulseTimeout() {
    this.setTimer('Pulse', 25_000);
    this.send(this.nodesOf('view')[0], { type: 'Report', boot: this.boots.value, synced: this.synced });
    this.ship();
  }

  onAssign(_from, { view }) {
    if (view.number <= this.view.number) return;
    this.view = view;
    this.pending = [];
    this.becomes(['primary', 'backup'].find((role) => this.is(role)) ?? 'idle', { epoch: view.number });
  }

  onRequest(client, request) {
    if (!this.is('primary')) return this.machine.redirect(client, request, this.view.primary?.id ?? null);
    if (this.pending.length < 32) this.pending.push({ client, request });
    this.ship();
  }

  ship() {
    if (!this.is('primary')) return;
    const { number, backup } = this.view;
    const { applied } = this.machine;
    if (backup === null) return this.release(applied + this.pending.length);
    if (this.synced !== number) this.send(backup.id, { type: 'Seed', number, applied, state: this.machine.snapshot() });
    else if (this.pending.length > 0)
      this.send(backup.id, { type: 'Ship', number, applied, commands: this.pending.map(({ request }) => request) });
  }

  release(index) {
    while (this.machine.applied < index) {
      const { client, request } = this.pending.shift();
      this.machine.answerWhenApplied(this.machine.applied + 1, client);
      this.machine.apply(this.machine.applied + 1, request);
    }
  }

  onSeed(from, { number, applied, state }) {
    if (number !== this.view.number || !this.is('backup')) return;
    if (this.synced !== number) this.machine.restore(applied, state);
    this.synced = number;
    this.send(from, { type: 'Stored', number, index: this.machine.applied });
  }

  onShip(from, { number, applied, commands }) {
    if (number !== this.view.number || this.synced !== number) return;
    for (const command of commands.slice(this.machine.applied - applied))
      this.machine.apply(this.machine.applied + 1, command);
    this.send(from, { type: 'Stored', number, index: this.machine.applied });
  }

  onStored(_from, { number, index }) {
    if (number !== this.view.number || !this.is('primary')) return;
    this.synced = number;
    this.release(index);
  }
}
