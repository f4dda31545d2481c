scenario: gossip
protocol: ./gossip.js
clients: { count: 4, rate: 40/s, mix: { read: 1, write: 1 }, until: settle }
run: { for: 4s, settle: 2s, seeds: 1..5 }
faults: [{ at: 1s, partition: halves, for: 3s }]
