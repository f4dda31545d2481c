# Fails with --bug restart-forgets-lease, and passes without it.
scenario: leased-restart-forgets-lease
protocol: { use: ../leased.js }
run: { for: 3s, settle: 2s, seed: 14 }
clients: { count: 6, keys: 1, ask: any, timeout: 30ms, mix: { read: 40, write: 1 } }
faults:
  - { at: 1s, partition: [[leader], [follower]], for: 1500ms }
  - { when: { observe: candidate, uptime: 1s }, restart: follower }
  - { when: { observe: candidate, uptime: 1s }, isolate: leader, for: 1s }
