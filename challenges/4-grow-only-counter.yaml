# Gossip Glomers challenge 4: maelstrom test -w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition
# Run it with: splitbrain maelstrom challenge 4 --bin PROGRAM

scenario: challenge-4-grow-only-counter
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0 }
nodes: 3
clients: { count: 3, workload: g-counter, timeout: 5s, maelstrom: { rate: 100/s } }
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
