// The scenarios with which compare-presets.js and the tests compare a preset with the real product.

/** Each product's settings, and the length of a run that leaves time for a failover. */
export const PRODUCTS = {
  // etcd 3.4 disables pre-vote by default, whereas the preset enables it.
  etcd: { settings: 'pre-vote: true', nodes: 3, rate: '4/s', seconds: 9, systemSeeds: 3 },
  patroni: { settings: 'ttl: 20, loop_wait: 5, retry_timeout: 5', nodes: 2, rate: '1/s', seconds: 35, systemSeeds: 1 },
};

/** The seeds of a preset in each cell. */
export const PRESET_SEEDS = 10;

/** What the words in `FAILOVER_FAULTS` stand for. Each deployed setting is irrelevant to failover. */
const WORDS = {
  preset: {
    etcd: { '…': 'batch: 32' },
    patroni: { '…': 'batch: 32', all: 'all-members', leader: 'primary', follower: 'backup', store: 'view1' },
  },
  system: {
    etcd: { '…': 'snapshot-count: 5000' },
    patroni: { '…': 'postgresql.parameters.work_mem: 8MB', all: 'all-members', store: 'etcd1' },
  },
};

/** Only Patroni has a separate configuration store. */
export const appliesTo = (product, fault) => product === 'patroni' || !/\bstore\b/.test(fault);

/** @param kind `preset` or `system` */
export function scenarioOf(kind, product, fault) {
  const { settings, nodes, rate, seconds } = PRODUCTS[product];
  const update = kind === 'system' && product === 'patroni' ? 'add' : 'write';
  const entry = fault.replace(/…|\w+/g, (word) => WORDS[kind][product][word] ?? word);
  return `scenario: ${kind}-${product}
protocol: { ${kind}: ${product}, ${settings} }
nodes: ${nodes}
clients: { count: 1, rate: ${rate}, mix: { ${update}: 1 }, timeout: 1s }
network: { latency: 200us..1ms }
disk: { sync: 200us..2ms }
run: { for: ${seconds}s, settle: 0 }
expect: { always: [], eventually: [] }
faults: [{ at: 3s, ${entry} }]
`;
}

/** Returns true if a different node became the leader in this run. */
export const hasFailover = ({ metrics }) => metrics['leader-changes'][0].value > 0;
