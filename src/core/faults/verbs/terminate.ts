import { asSeconds } from '../../base/text/written-durations.ts';
import { DEFAULT_GRACE_US } from '../../sim/process/termination.ts';
import { defineFault } from '../definition.ts';
import { recordsBefore } from '../episode.ts';
import { crash } from './crash.ts';

export const kill = defineFault({
  verb: 'kill',
  explored: 'crashes',
  about:
    'The process ends at once, as after `kill -9`. Its host stays up and closes its connections, so peers and clients notice ' +
    "after one network delay. Files keep their unsynced changes, but a protocol's key-value storage loses its unsynced " +
    'writes as in `crash`. The process restarts when the fault ends.',
  example: '{ at: 2s, kill: leader, for: 4s }',
  subject: 'target',
  modifiers: {
    process: {
      kind: 'special',
      special: 'process',
      about: "kills only a native program's processes with this name, as `killall -9` does, and does not restart them",
      default: null,
    },
  },
  momentary: false,
  momentaryWith: ['process'],
  disables: true,
  noWorseThan: () => crash.verb,
  start({ termination, hardware }, { nodes, entry, beforeTrigger }) {
    const { process } = entry.modifiers;
    for (const node of nodes) {
      if (process === undefined) {
        hardware.prepareKill(node, recordsBefore(beforeTrigger, node));
        termination.kill(node);
      } else termination.killProcesses(node, process);
    }
  },
  end({ termination }, { nodes }) {
    for (const node of nodes) termination.release(node);
  },
});

export const stop = defineFault({
  verb: 'stop',
  about:
    'The process stops gracefully, as after SIGTERM: it hands over leadership if the protocol can, syncs its writes and closes ' +
    'its connections. The process restarts when the fault ends.',
  example: '{ at: 2s, stop: leader, for: 4s }',
  subject: 'target',
  modifiers: {
    grace: {
      kind: 'duration',
      about: 'the grace period, after which the process is killed if it has not exited',
      default: asSeconds(DEFAULT_GRACE_US),
    },
  },
  momentary: false,
  disables: true,
  isGraceful: true,
  noWorseThan: () => crash.verb,
  start(simulation, { nodes, entry }) {
    for (const node of nodes) simulation.termination.stop(node, entry.modifiers.grace ?? DEFAULT_GRACE_US);
  },
  end({ termination }, { nodes }) {
    for (const node of nodes) termination.release(node);
  },
});
