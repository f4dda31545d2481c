# Fails with --bug promise-not-synced, and passes without it.
scenario: caspaxos-promise-not-synced
protocol: { use: ../caspaxos.js }
run: { for: 3s, settle: 2s, seed: 1 }
nodes: 3
clients: { count: 4, keys: 1, ask: any }
disk: { sync: 2..8ms }
network: { latency: 1..15ms }
nemesis:
  - { when: { sent: Promise }, chance: 20%, restart: sender }
