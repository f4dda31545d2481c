scenario: queue
protocol: ./queue.js
clients: { count: 10, rate: 10/s }
run: { for: 5s, settle: 2s, seeds: 1..5 }
faults: [{ at: 2s, slow: n1, by: 10x, for: 1s }]
expect:
  sometimes: [work-slowed, refused]
