scenario: default-limits
protocol: raft
nodes: 3
clients: { count: 1, rate: 5/s }
run: { for: 2s, seeds: 1..5 }
faults: [{ at: 1s, crash: leader }]
