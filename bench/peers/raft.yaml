scenario: raft
about: The leader of five servers crashes for four seconds, while three clients each send 40 operations per second.
protocol: raft
nodes: 5
clients: { count: 3, rate: 40/s, keys: 4 }
network: { latency: 1..10ms }
run: { for: 8s, settle: 2s, seeds: 1..100 }
faults: [{ at: 2s, crash: leader, for: 4s }]
expect: { always: all }
