scenario: shorthand
protocol: raft
nodes: 3
clients: { workload: bank, rate: 5/s }
run: { for: 500ms, settle: 0s, seeds: 2 }
matrix: { clients: [1, 2], nodes: [1, 3] }
