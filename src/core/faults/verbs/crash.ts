import { defineFault } from '../definition.ts';
import { recordsBefore } from '../episode.ts';

export const crash = defineFault({
  verb: 'crash',
  explored: 'crashes',
  about:
    'The node fails as in a power cut: it loses its volatile state and unsynced writes, and other nodes notice only by timeout (see `kill`). The node restarts when the fault ends.',
  example: '{ at: 2s, crash: leader, for: 4s }',
  subject: 'target',
  modifiers: {
    torn: { kind: 'flag', about: 'keeps a random prefix of the unsynced writes, in program order', default: false },
    unsynced: {
      kind: 'choice',
      about:
        "what remains of the unsynced changes to a program's files: nothing, everything, only the latest change, or everything but the end of the latest write",
      default: null,
      of: ['lost', 'kept', 'latest', 'partial'],
    },
    subset: {
      kind: 'count',
      about: "keeps a random subset of the unsynced changes to a program's files; each number selects another subset",
      default: null,
    },
  },
  hasExclusiveModifiers: true,
  fileModifiers: ['unsynced', 'subset'],
  drawn: {
    timed: 3,
    aimed: 6,
    entry: (draws, { target }) => ({ crash: target, ...(draws.chance(0.5) ? { torn: true } : {}) }),
  },
  momentary: false,
  usually: '{ crash: any, every: 3s, for: 200ms..2s, keep: majority }',
  atWorst: ({ leaderRoles, files }) => [
    ...leaderRoles.map((leaderRole) => `{ crash: ${leaderRole}, every: 2s, for: 50ms..1s, keep: majority, max: 1 }`),
    ...files.flatMap((file) => [
      `{ when: { write: ${file} }, chance: 2%, crash: sender, torn: true, for: 50ms..1s, keep: majority, max: 1 }`,
      // Crashes a node when a write has become durable but no other node has been notified of it.
      `{ when: { durable: ${file} }, chance: 2%, crash: sender, for: 50ms..1s, keep: majority, max: 1 }`,
    ]),
  ],
  disables: true,
  start(simulation, { nodes, entry, beforeTrigger }) {
    const state = entry.modifiers.unsynced ?? entry.modifiers.subset ?? null;
    for (const node of nodes) {
      if (entry.modifiers.torn === true && !simulation.isDown(node)) simulation.tearNextCrash(node);
      simulation.hardware.chooseCrashState(node, state, recordsBefore(beforeTrigger, node));
      simulation.crash(node);
    }
  },
  end(simulation, { nodes }) {
    for (const node of nodes) simulation.restart(node);
  },
});

/** A crash with no downtime. */
export const restart = defineFault({
  verb: 'restart',
  explored: 'always',
  about: 'The process crashes and restarts immediately.',
  example: '{ at: 2s, restart: n1 }',
  subject: 'target',
  modifiers: {},
  momentary: true,
  disables: true,
  noWorseThan: () => crash.verb,
  start(simulation, { nodes }) {
    for (const node of nodes) {
      simulation.crash(node);
      simulation.restart(node);
    }
  },
});
