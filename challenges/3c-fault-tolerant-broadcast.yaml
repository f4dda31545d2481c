# Gossip Glomers challenge 3c: maelstrom test -w broadcast --time-limit 20 --node-count 5 --rate 10 --nemesis partition
# Run it with: splitbrain maelstrom challenge 3c --bin PROGRAM

scenario: challenge-3c-fault-tolerant-broadcast
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0, topology: grid }
nodes: 5
clients: { count: 5, workload: broadcast, timeout: 5s, maelstrom: { rate: 10/s } }
network: { latency: 50us..200us, fifo: true }
nemesis:
  - { partition: jepsen, for: 0s..20s, gap: 0s..20s, between: [ 100ms, end ] }
run: { for: 20s, settle: 15s, seeds: 1 }
expect:
  always:
    - nothing-lost
  eventually: []
  metrics:
    ok-fraction.min: {}
    msgs-per-op: {}
    stable-latency.p50: {}
    stable-latency.p95: {}
    stable-latency.p99: {}
    stable-latency.max: {}
