scenario: hashicorp-raft-no-fsync
about: A store that never syncs its journal loses acknowledged writes when all nodes lose power.
protocol: { run: [.], speaks: maelstrom }
nodes: 3
clients: { count: 3, workload: lin-kv, rate: 20/s, keys: 3 }
run: { for: 2s, settle: 1500ms, seeds: 1..5 }
faults:
  - { at: 1s, crash: all, for: 100ms }
variants:
  bug:
    protocol.run: [., -bug, no-fsync]
    expect: { violated: [state-machine-safety, linearizable] }
  control: {}
