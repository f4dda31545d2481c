# Fails with --bug reads-before-first-commit, and passes without it.
scenario: leased-reads-before-first-commit
protocol: { use: ../leased.js }
run: { for: 3s, settle: 2s, seed: 1 }
clients: { count: 5, ask: any, mix: { read: 3, write: 1 } }
faults:
  - { at: 800ms, isolate: follower, for: 300ms }
  - { at: 1050ms, crash: leader, for: 1s }
