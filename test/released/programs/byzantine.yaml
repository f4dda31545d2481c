# byzantine.yaml
scenario: byzantine
protocol: ./byzantine.js
run: { for: 1s, settle: 1s, seeds: 1..5 }
faults: [{ at: 200ms, byzantine: n1, lie: true, for: 500ms }]
expect:
  sometimes: [lie-told, retried]
