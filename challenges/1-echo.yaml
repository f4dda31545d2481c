# Gossip Glomers challenge 1: maelstrom test -w echo --node-count 1 --time-limit 10
# Run it with: splitbrain maelstrom challenge 1 --bin PROGRAM

scenario: challenge-1-echo
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0 }
nodes: 1
clients: { count: 1, workload: echo, timeout: 5s, maelstrom: { rate: 5/s } }
network: { latency: 50us..200us, fifo: true }
run: { for: 10s, settle: 5s, seeds: 1 }
expect:
  always:
    - linearizable
  eventually: []
  metrics:
    ok-fraction.min:
      atLeast: 100%
    msgs-per-op: {}
