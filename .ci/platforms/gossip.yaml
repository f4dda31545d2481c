scenario: protocol-file
protocol: ./gossip.js
network: { latency: { lognormal: { median: 5ms, p99: 50ms } }, loss: 5% }
faults: [{ at: 500ms..1s, crash: any, for: 300ms }]
run: { for: 2s }
expect: { sometimes: [counted] }
