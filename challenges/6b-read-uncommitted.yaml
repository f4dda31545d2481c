# Gossip Glomers challenge 6b: maelstrom test -w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total --node-count 2 --consistency-models read-uncommitted --nemesis partition
# Run it with: splitbrain maelstrom challenge 6b --bin PROGRAM

scenario: challenge-6b-read-uncommitted
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0, keys: integers }
nodes: 2
clients: { count: 4, workload: txn-rw-register, timeout: 5s, maelstrom: { rate: 1000/s, keyCount: 10, maxWritesPerKey: 16, maxTxnLength: 4 } }
network: { latency: 50us..200us, fifo: true }
nemesis:
  - { partition: jepsen, for: 0s..20s, gap: 0s..20s, between: [ 100ms, end ] }
run: { for: 20s, settle: 5s, seeds: 1 }
expect:
  always:
    - read-uncommitted
  eventually: []
  metrics:
    ok-fraction.min:
      atLeast: 100%
    msgs-per-op: {}
