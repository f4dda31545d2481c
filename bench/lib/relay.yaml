scenario: relay
about: Ten thousand operations.
protocol: { use: ./relay.js }
nodes: 4
network: { latency: 1..10ms }
run: { for: 64s, settle: 0s, seeds: 1 }
expect: { always: [] }
