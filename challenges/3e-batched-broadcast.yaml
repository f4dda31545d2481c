# Gossip Glomers challenge 3e: maelstrom test -w broadcast --time-limit 20 --node-count 25 --rate 100 --latency 100
# Run it with: splitbrain maelstrom challenge 3e --bin PROGRAM

scenario: challenge-3e-batched-broadcast
protocol: { run: [ ./node.wasm ], speaks: maelstrom, firstNode: n0, topology: grid }
nodes: 25
clients: { count: 25, workload: broadcast, timeout: 5s, maelstrom: { rate: 100/s } }
network: { latency: 100ms, links: [ { from: clients, latency: 50us..200us }, { to: clients, latency: 50us..200us } ] }
run: { for: 20s, settle: 15s, seeds: 1 }
expect:
  always:
    - nothing-lost
  eventually: []
  metrics:
    ok-fraction.min: {}
    msgs-per-op.max:
      atMost: 20
    stable-latency.p50:
      atMost: 999ms
    stable-latency.max:
      atMost: 1999ms
