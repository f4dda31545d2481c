# This scenario was written with knowledge of the bug.
scenario: etcd-stale-read
about: A deposed leader confirms a new read with a heartbeat response that belongs to an older, retried read.
protocol: { run: [./kv36, -retry, 50ms, -guards=false], speaks: maelstrom }
nodes: 3
clients: { count: 6, workload: lin-kv, rate: 20/s, keys: 1, mix: { read: 4, write: 1 }, timeout: 200ms, ask: any }
network: { latency: 2..10ms }
run: { for: 2500ms, settle: 500ms, seeds: 1..20 }
faults:
  - { at: 600ms, link: { from: { all: follower }, to: leader }, delay: 0..1500ms, for: 200ms }
  - { at: 800ms, link: { from: leader, to: { all: follower } }, loss: 100%, for: 1600ms }
  - { at: 800ms, link: { from: { all: follower }, to: leader }, loss: 100%, for: 1600ms }
expect: { always: [linearizable], eventually: [] }
variants:
  v3.6.0: {}
  v3.7.0: { protocol.run.0: ./kv37 }
  no-retry: { protocol.run.2: 0s }
