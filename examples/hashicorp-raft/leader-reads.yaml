scenario: hashicorp-raft-leader-reads
about: A leader that serves reads from memory returns stale values if its clock is so slow that it is replaced before it steps down.
protocol: { run: [.], speaks: maelstrom }
nodes: 3
clients: { count: 5, workload: lin-kv, rate: 10/s, keys: 1, timeout: 200ms }
run: { for: 2500ms, settle: 1s, seeds: 1..5 }
faults:
  # One fault slows a clock by at most 50%, which is rarely enough. The drifts of overlapping faults add up.
  - { at: 1s, clock: leader, drift: -50%, for: 1500ms }
  - { at: 1s, clock: leader, drift: -40%, for: 1500ms }
  - { at: 1s, isolate: leader, for: 1500ms }
variants:
  bug:
    protocol.run: [., -bug, leader-reads]
    expect: { violated: [linearizable] }
  control: {}
