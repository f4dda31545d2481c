# echo.yaml
scenario: echo
protocol: { use: ./echo.js }
network: { latency: 1..5ms, loss: 5%, duplicate: 5% }
run: { for: 2s, settle: 1s, seeds: 1..20 }
expect:
  always: [completed-once]
  sometimes: [retried]
