# Gossip Glomers challenge 6a: maelstrom test -w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total --node-count 1 --consistency-models read-uncommitted
# Run it with: splitbrain maelstrom challenge 6a --bin PROGRAM

scenario: challenge-6a-single-node-transactions
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0, keys: integers }
nodes: 1
clients: { count: 2, workload: txn-rw-register, timeout: 5s, maelstrom: { rate: 1000/s, keyCount: 10, maxWritesPerKey: 16, maxTxnLength: 4 } }
network: { latency: 50us..200us, fifo: true }
run: { for: 20s, settle: 5s, seeds: 1 }
expect:
  always:
    - read-uncommitted
  eventually: []
  metrics:
    ok-fraction.min:
      atLeast: 100%
    msgs-per-op: {}
