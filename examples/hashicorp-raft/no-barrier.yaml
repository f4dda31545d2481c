scenario: hashicorp-raft-no-barrier
about: A new leader that verifies its leadership, but does not wait until it has applied its log, returns stale values.
protocol: { run: [.], speaks: maelstrom }
nodes: 3
clients: { count: 5, workload: lin-kv, rate: 20/s, keys: 1 }
disk: { sync: 10..30ms }
run: { for: 2s, settle: 1500ms, seeds: 1..10 }
faults:
  - { at: 1s, crash: all, for: 100ms }
variants:
  bug:
    protocol.run: [., -bug, no-barrier]
    expect: { violated: [linearizable] }
  control: {}
