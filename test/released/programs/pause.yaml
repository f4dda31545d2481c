# pause.yaml
scenario: lock-pause
protocol: { use: ./lock.js }
run: { for: 2s, settle: 1s, seeds: 1..20 }
faults: [{ at: 1s, pause: holder, for: 500ms }]
expect:
  violated: [mutual-exclusion]
