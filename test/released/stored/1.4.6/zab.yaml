scenario: zab
protocol: zab
nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 2s, settle: 1s, seeds: 1..10 }
faults:
  - { at: 500ms, crash: leader, for: 260ms }
expect:
  always: [epochs-kept, history-of-epoch]
