scenario: replaced
protocol: raft
nodes: 3
clients: { count: 1, rate: 5/s }
run: { for: 1s, settle: 1s, seeds: 2 }
expect: { metrics: { recovery-time: { atMost: 1s } } }
variants:
  calm: { expect.metrics: { leader-changes: { atMost: 0 } } }
  crash: { faults: [{ at: 500ms, crash: leader, for: 400ms }] }
