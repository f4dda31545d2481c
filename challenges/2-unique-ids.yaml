# Gossip Glomers challenge 2: maelstrom test -w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition
# Run it with: splitbrain maelstrom challenge 2 --bin PROGRAM

scenario: challenge-2-unique-ids
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0 }
nodes: 3
clients: { count: 3, workload: unique-ids, timeout: 5s, maelstrom: { rate: 1000/s } }
network: { latency: 50us..200us, fifo: true }
nemesis:
  - { partition: jepsen, for: 0s..20s, gap: 0s..20s, between: [ 100ms, end ] }
run: { for: 30s, settle: 5s, seeds: 1 }
expect:
  always:
    - unique-ids
  eventually: []
  metrics:
    ok-fraction.min:
      atLeast: 100%
    msgs-per-op: {}
