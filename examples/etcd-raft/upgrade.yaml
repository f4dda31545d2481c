scenario: etcd-upgrade
about: A rolling upgrade from v3.6.0 to v3.7.0, with a leader crash while the versions are mixed.
protocol: { run: [./kv36], speaks: maelstrom }
nodes: 3
clients: { count: 3, workload: lin-kv, rate: 20/s, keys: 3 }
network: { latency: 2..10ms, loss: 1% }
run: { for: 3500ms, settle: 2s, seeds: 1..10 }
faults:
  - { at: 1s, deploy: all, set: { run: [./kv37] }, every: 1s, down: 200ms }
  - { at: 1500ms, crash: leader, for: 300ms }
expect:
  always: [linearizable, state-machine-safety, election-safety]
