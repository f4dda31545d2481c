# Fails with --bug lease-expires-by-timer, and passes without it.
scenario: leased-lease-expires-by-timer
protocol: { use: ../leased.js }
run: { for: 3s, settle: 2s, seed: 1 }
clients: { count: 5, keys: 1, ask: any, mix: { read: 3, write: 1 } }
faults:
  - { at: 1s, isolate: leader, for: 1500ms }
  - { at: 1s, pause: leader, for: 800ms }
