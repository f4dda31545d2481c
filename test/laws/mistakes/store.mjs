// A store that serves any workload by applying its model. n1 is the primary, and n2 forwards requests to it.
// The store declares no property, so a run has only the checks that its workload brings.
import { defineProtocol, Node } from 'splitbrain';

const PRIMARY = 0;
const BACKUP = 1;
/** The model `unique-ids` accepts any ID, so it cannot generate one. */
const SEQUENCE = { initial: 0, apply: (last) => ({ state: last + 1, ok: true, value: last + 1 }) };

class Correct extends Node {
  states = {};
  /** The last reply to each session. */
  replies = {};

  onRequest(client, request) {
    if (this.serves(request.operation)) this.send(client, this.replyTo(request));
    else this.send(PRIMARY, { type: 'Forward', client, request });
  }

  onForward(backup, { client, request }) {
    this.send(backup, { type: 'Relay', client, reply: this.replyTo(request) });
  }

  onRelay(_primary, { client, reply }) {
    this.send(client, reply);
  }

  onCopy() {}

  replyTo(request) {
    const { session, sequence, operation } = request;
    if (this.isNew(request))
      this.replies[session] = { type: 'Reply', session, sequence, result: this.execute(operation) };
    return this.replies[session];
  }

  serves(_operation) {
    return this.id === PRIMARY;
  }

  isNew({ session, sequence }) {
    return sequence > (this.replies[session]?.sequence ?? -1);
  }

  execute(operation) {
    const model = this.options.model.name === 'unique-ids' ? SEQUENCE : this.options.model;
    const { state, ok, value } = model.apply(this.states[operation.key] ?? model.initial, operation);
    if (ok && !this.isRead(operation)) this.store({ ...this.states, [operation.key]: state });
    return ok ? { outcome: 'ok', value } : { outcome: 'fail' };
  }

  store(states) {
    this.states = states;
  }

  isRead(operation) {
    const { model } = this.options;
    return model.operations[operation.f].readOnly || model.writes?.(operation) === false;
  }
}

class ForgetsWrites extends Correct {
  store() {}
}

class TwoPrimaries extends Correct {
  serves() {
    return true;
  }
}

/** The backup answers reads from a copy for which the primary does not wait. */
class BackupReads extends Correct {
  version = 0;

  serves(operation) {
    return super.serves(operation) || this.isRead(operation);
  }

  store(states) {
    super.store(states);
    this.version += 1;
    this.send(BACKUP, { type: 'Copy', states, version: this.version });
  }

  onCopy(_from, { states, version }) {
    if (version <= this.version) return;
    this.version = version;
    super.store(states);
  }
}

class RepeatsRetries extends Correct {
  isNew() {
    return true;
  }
}

const SERVERS = {
  none: Correct,
  'forgets-writes': ForgetsWrites,
  'two-primaries': TwoPrimaries,
  'backup-reads': BackupReads,
  'repeats-retries': RepeatsRetries,
};

/** A mistake is not a planted bug here, because `hunt` would then know what to look for. */
export function storeWith(mistake, workload) {
  return defineProtocol({
    name: 'store',
    about: 'A primary and a backup.',
    node: SERVERS[mistake],
    nodes: 2,
    receives: { Request: true, Forward: true, Relay: true, Copy: true },
    timers: {},
    survives: ['partition', 'link'],
    workloads: [workload],
  });
}
