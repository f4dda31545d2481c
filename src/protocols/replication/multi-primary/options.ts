import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';

export const multiPrimaryOptions = {
  resolve: {
    kind: 'choice',
    default: 'crdt',
    of: ['last-writer', 'siblings', 'crdt'],
    about:
      'how concurrent updates are resolved: the last writer wins; both values are kept as siblings until they are overwritten; or counters and sets are merged as CRDTs, and registers keep the last write',
  },
  clock: {
    kind: 'choice',
    default: 'client',
    of: ['client', 'hybrid', 'wall'],
    about:
      'source of timestamps: the hybrid logical clock of the client, the hybrid logical clock of the node, or the wall clock of the node; with the client clock, a retried write has the same timestamp at every node',
  },
  causal: {
    kind: 'flag',
    default: true,
    about: 'delay each update until the updates on which it causally depends have been applied',
  },
  push: {
    kind: 'flag',
    default: true,
    about: 'broadcast each update immediately; otherwise updates spread only through gossip',
  },
  gossip: {
    kind: 'durations',
    default: '40..60ms',
    positive: true,
    about: 'interval at which a node runs anti-entropy with a random peer',
  },
} as const satisfies Fields;

export type MultiPrimaryOptions = ValuesOf<typeof multiPrimaryOptions> & ReplicatedOptions;
