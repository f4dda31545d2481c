// The checks of this lab. Grading uses the lab's own copy of this file.
import { defineProtocol, ReplicatedMachine } from 'splitbrain';

const survives = ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'heal', 'message'];

/** Declares a timer for each `on…Timeout` method, so that students can add their own. */
function timersOf(prototype) {
  if (!prototype) return {};
  const names = Object.getOwnPropertyNames(prototype).flatMap((name) => /^on(.+)Timeout$/.exec(name)?.[1] ?? []);
  return { ...timersOf(Object.getPrototypeOf(prototype)), ...Object.fromEntries(names.map((name) => [name, true])) };
}

/** A register whose values are strings, so that they cannot be mistaken for view numbers or times. */
const documents = {
  name: 'documents',
  about: 'Clients read and write strings.',
  model: {
    name: 'documents',
    about: 'Each key holds the string that was written last.',
    initial: null,
    operations: {
      read: { about: 'returns the string', readOnly: true },
      write: { about: 'replaces it', readOnly: false },
    },
    perKey: true,
    apply: (state, { f, value }) =>
      f === 'read' ? { state, ok: true, value: state } : { state: value, ok: true, value },
    observed: (_operation, value) => value,
  },
  mix: { read: 1, write: 1 },
  properties: ['linearizable'],
  draw: (f, key, { unique }) => ({ f, key, value: f === 'write' ? `document-${unique}` : null }),
};

/** Each response holds the whole list, so it reveals every write that was ever lost, repeated or reordered. */
const list = {
  name: 'list',
  about: 'Clients append numbers to one list, and read it.',
  model: {
    name: 'list',
    about: 'A list of numbers, as a string.',
    initial: '',
    operations: {
      read: { about: 'returns the list', readOnly: true },
      append: { about: 'adds a number, and returns the list', readOnly: false },
    },
    perKey: false,
    apply(before, { f, value }) {
      const state = f === 'read' ? before : `${before}${value} `;
      return { state, ok: true, value: state };
    },
    observed: (_operation, value) => value,
  },
  mix: { read: 1, append: 3 },
  properties: ['append-only'],
  draw: (f, key, { unique }) => ({ f, key, value: f === 'read' ? null : unique }),
};

/** Linearizability for the list. It is checked at each response, even one that is lost or that nobody waits for. */
const appendOnly = {
  name: 'append-only',
  about: 'Responses show one growing list, with everything that was acknowledged before the request.',
  source: 'Herlihy & Wing 1990',
  create: ({ world, violate }) => new AppendOnly(world, violate),
};

class AppendOnly {
  longest = { list: '' };
  /** For each operation, its value and the longest response before it started. */
  operations = new Map();

  constructor(world, violate) {
    this.world = world;
    this.violate = violate;
  }

  onInvoke(_client, { process, sequence, value }) {
    this.operations.set(`${process}/${sequence}`, { value, known: this.longest });
  }

  onSend(node, to, { type, session, sequence, result }) {
    if (type !== 'Reply' || result?.outcome !== 'ok' || !this.world.clients.includes(to)) return;
    const { known, value } = this.operations.get(`${session}/${sequence}`) ?? {};
    if (known === undefined) return;
    const response = { node, list: String(result.value), atUs: this.world.now() };
    const { longest } = this;
    if (!response.list.startsWith(known.list)) this.report(response, known);
    else if (response.list.startsWith(longest.list)) this.longest = response;
    else if (!longest.list.startsWith(response.list)) this.report(response, longest);
    const copies = response.list.split(' ').filter((number) => number === String(value)).length;
    if (value !== null && copies !== 1)
      this.violate(
        [node],
        `${this.world.nameOf(node)} acknowledged the append of ${value} with a list that holds it ${copies} times.`,
      );
  }

  report(later, earlier) {
    const [own, other] = [later, earlier].map(({ list }) => list.split(' ').slice(0, -1));
    const at = other.findIndex((number, index) => number !== own[index]);
    const [name, otherName] = [later, earlier].map(({ node }) => this.world.nameOf(node));
    const message = `${name} responded with a list that has ${own[at] ?? 'nothing'} at position ${at + 1}, but ${otherName} had responded with ${other[at]} there.`;
    const moments = [earlier, later].map(({ node, atUs }) => ({ node, atUs }));
    this.violate([earlier.node, later.node], message, later.atUs, () => moments);
  }
}

const MAX_BYTES = 1000;

const noClientData = {
  name: 'no-client-data',
  about: `A message to the view service contains no client data, and at most ${MAX_BYTES} bytes of JSON.`,
  source: 'the handout',
  create: ({ world, violate }) => ({
    onDeliver(from, to, message) {
      if (from === to || !world.plays(to, 'view')) return;
      const text = JSON.stringify(message, (_, value) =>
        value instanceof Map || value instanceof Set ? [...value] : value,
      );
      const what = /document-\d+/.exec(text)?.[0] ?? (text.length > MAX_BYTES ? `${text.length} bytes` : null);
      if (what !== null)
        violate([from, to], `${world.nameOf(from)} sent ${what} to the view service, which must not hold client data.`);
    },
  }),
};

export function defineDetector(node) {
  return defineProtocol({
    name: 'detector-lab',
    about: 'Your heartbeat failure detector.',
    source: 'Chandra & Toueg 1996',
    node,
    nodes: 4,
    receives: {},
    timers: timersOf(node.prototype),
    isDetector: true,
    retractsSuspicions: true,
    liveness: ['strong-completeness', 'eventual-strong-accuracy'],
    survives,
  });
}

export function defineReplication(view, replica) {
  return defineProtocol({
    name: 'primary-backup-lab',
    about: 'Your implementation of primary-backup replication.',
    node: { view, replica },
    nodes: 3,
    roles: { view: 1, replica: 3 },
    countedRole: 'replica',
    singleRoles: ['view'],
    entryRole: 'replica',
    appointingRole: 'view',
    heldRoles: ['idle', 'backup', 'primary'],
    leaderRole: 'primary',
    receives: { Request: true },
    timers: { ...timersOf(view.prototype), ...timersOf(replica.prototype) },
    marks: ReplicatedMachine.marks,
    workloads: ['register', 'counter', documents, list],
    promises: () => ['election-safety', 'linearizable', 'no-client-data'],
    properties: ['election-safety', noClientData, appendOnly],
    liveness: ['progress'],
    survives,
  });
}
