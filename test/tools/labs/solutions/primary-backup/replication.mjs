import { Node, ReplicatedMachine } from 'splitbrain';

const NO_VIEW = { number: 0, primary: null, backup: null };

/** Members are incarnations, `{ id, name }`, so a restarted replica does not inherit its earlier role. */
export class ViewService extends Node {
  view = NO_VIEW;
  isAcknowledged = false;
  heard = new Map();

  onPing(from, { name, ready }) {
    this.heard.set(name, { member: { id: from, name }, at: this.now() });
    if (name === this.view.primary?.name && ready === this.view.number) this.isAcknowledged = true;
    const live = [...this.heard.values()].filter(({ at }) => this.now() - at < 300_000).map(({ member }) => member);
    const isLive = (member) => live.some((each) => each.name === member?.name);
    const { primary, backup } = this.view;
    const idle = live.find((each) => each.name !== primary?.name && each.name !== backup?.name) ?? null;
    if (primary === null) this.change(idle, null);
    else if (!isLive(primary)) {
      if (isLive(backup) && this.isAcknowledged) this.change(backup, idle);
    } else if (!isLive(backup) && idle !== backup) this.change(primary, idle);
    this.send(from, { type: 'View', view: this.view });
  }

  change(primary, backup) {
    this.view = { number: this.view.number + 1, primary, backup };
    this.isAcknowledged = false;
  }
}

export class Replica extends Node {
  machine = new ReplicatedMachine(this.host);
  view = NO_VIEW;
  role = 'idle';
  /** The latest view in which the primary and the backup had the same state. */
  ready = 0;
  queue = [];

  onStart() {
    this.name = `${this.id}@${this.now()}`;
    this.becomes('idle', { epoch: 0 });
    this.onTickTimeout();
  }

  onTickTimeout() {
    this.send(this.nodesOf('view')[0], { type: 'Ping', name: this.name, ready: this.ready });
    this.setTimer('Tick', 50_000);
    this.replicate(); // Retransmits.
  }

  onView(_from, { view }) {
    if (view.number <= this.view.number) return;
    this.view = view;
    this.role = ['primary', 'backup'].find((role) => view[role]?.name === this.name) ?? 'idle';
    this.becomes(this.role, { epoch: view.number });
    this.queue = [];
    this.replicate();
  }

  onRequest(client, request) {
    if (this.role !== 'primary') return this.machine.redirect(client, request, this.view.primary?.id ?? null);
    this.queue = [...this.queue.filter((each, at) => at === 0 || each.client !== client), { client, request }];
    if (this.queue.length === 1) this.replicate();
  }

  replicate() {
    if (this.role !== 'primary') return;
    const { number, backup } = this.view;
    const { applied } = this.machine;
    if (backup === null) {
      while (this.queue.length > 0) this.complete();
    } else if (this.ready !== number) {
      this.send(backup.id, { type: 'Transfer', number, index: applied, state: this.machine.snapshot() });
    } else if (this.queue.length > 0) {
      this.send(backup.id, { type: 'Forward', number, index: applied + 1, request: this.queue[0].request });
    }
  }

  complete() {
    const { client, request } = this.queue.shift();
    this.machine.answerWhenApplied(this.machine.applied + 1, client);
    this.machine.apply(this.machine.applied + 1, request);
  }

  isBackupIn(number) {
    return this.role === 'backup' && number === this.view.number;
  }

  onTransfer(from, { number, index, state }) {
    if (!this.isBackupIn(number)) return;
    if (this.ready !== number) this.machine.restore(index, state);
    this.ready = number;
    this.send(from, { type: 'Ack', number, index });
  }

  onForward(from, { number, index, request }) {
    const isCurrent = this.isBackupIn(number);
    if (!isCurrent) return;
    if (index > this.machine.applied) this.machine.apply(index, request);
    this.send(from, { type: 'Ack', number, index });
  }

  onAck(_from, { number, index }) {
    if (this.role !== 'primary' || number !== this.view.number) return;
    if (this.ready !== number) this.ready = number;
    else if (index > this.machine.applied) this.complete();
    else return;
    this.replicate();
  }
}
