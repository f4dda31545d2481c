import { type Topology, topologies } from './topologies.ts';

/** The settings that adapt a scenario to what a program assumes about Maelstrom. */
export interface Conventions {
  readonly firstNode?: 'n0' | 'n1';
  readonly keys?: 'strings' | 'integers';
  readonly topology?: Topology | null;
  readonly services?: boolean;
  /** Whether the scenario sets `clients.maelstrom`. */
  readonly hasMaelstromClients?: boolean;
}

export const conventionOptions = {
  firstNode: {
    kind: 'choice',
    about: "the name of the first node; Maelstrom's --node-count starts at n0",
    of: ['n1', 'n0'],
    default: 'n1',
  },
  keys: {
    kind: 'choice',
    about: 'the type of the keys in lin-kv and transaction requests; with integers, the key x7 is sent as 7',
    of: ['strings', 'integers'],
    default: 'strings',
  },
  topology: {
    kind: 'choice',
    about:
      'the topology of the broadcast workload, a grid by default; if set, a node gets no requests until it sends topology_ok',
    of: Object.keys(topologies),
    default: null,
  },
  services: {
    kind: 'flag',
    about: "whether nodes may call Maelstrom's services, such as lin-kv",
    default: true,
  },
} as const;
