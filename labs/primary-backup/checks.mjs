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
    workloads: ['register', 'counter', documents],
    promises: () => ['election-safety', 'linearizable', 'no-client-data'],
    properties: ['election-safety', noClientData],
    liveness: ['progress'],
    survives,
  });
}
