scenario: tickets
protocol: ./tickets.js
clients: { count: 3, rate: 40/s }
run: { for: 3s, settle: 2s, seeds: 1..5 }
faults: [{ at: 1s, crash: leader, for: 1s }]
expect:
  eventually: [{ all-served: true, within: 1s, after: crash.end }]
