# Gossip Glomers challenge 5b: maelstrom test -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
# Run it with: splitbrain maelstrom challenge 5b --bin PROGRAM

scenario: challenge-5b-multi-node-kafka
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0 }
nodes: 2
clients: { count: 4, workload: kafka, timeout: 5s, maelstrom: { rate: 1000/s, keyCount: 10, maxWritesPerKey: 16 } }
network: { latency: 50us..200us, fifo: true }
run: { for: 20s, settle: 20s, seeds: 1 }
expect:
  always:
    - nothing-skipped
  eventually: []
  metrics:
    ok-fraction.min: {}
    msgs-per-op: {}
