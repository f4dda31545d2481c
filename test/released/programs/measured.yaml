# measured.yaml
scenario: measured
protocol: ./measured.js
network: { loss: 5% }
run: { for: 1s, settle: 1s, seeds: 1..5 }
expect:
  metrics: { round-time.p99: { atMost: 50ms } }
