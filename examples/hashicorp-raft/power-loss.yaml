scenario: hashicorp-raft-power-loss
about: Acknowledged writes survive when all nodes lose power.
protocol: { run: [.], speaks: maelstrom }
nodes: 3
clients: { count: 3, workload: lin-kv, rate: 20/s, keys: 3 }
run: { for: 2s, settle: 1500ms, seeds: 1..20 }
faults:
  - { at: 1s, crash: all, for: 100ms }
