scenario: etcd-kv
about: The store stays linearizable through leader crashes, a partition and message loss.
protocol: { run: [./kv37], speaks: maelstrom }
nodes: 3
clients: { count: 3, workload: lin-kv, rate: 20/s, keys: 3 }
network: { latency: 2..10ms, loss: 1% }
run: { for: 4s, settle: 2s, seeds: 1..20 }
faults:
  - { at: 1s, crash: leader, for: 500ms }
  - { at: 2s, partition: halves, for: 1s }
  - { at: 3500ms, crash: leader, for: 500ms }
