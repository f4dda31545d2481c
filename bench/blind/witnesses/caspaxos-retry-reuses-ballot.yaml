# Fails with --bug retry-reuses-ballot, and passes without it.
scenario: caspaxos-retry-reuses-ballot
protocol: { use: ../caspaxos.js }
run: { for: 3s, settle: 2s, seed: 4 }
nodes: 3
clients: { count: 6, keys: 1, mix: { read: 3, write: 1 } }
faults:
  - { at: 0s, block: { from: [c1, c2, c3], to: [n2, n3] } }
  - { at: 0s, block: { from: [c4, c5, c6], to: [n1, n2, n3] }, for: 1200ms }
  - { at: 1s, block: { from: n1, to: [n2, n3] }, for: 90ms }
  - { at: 1080ms, block: { from: [c1, c2, c3], to: n1 } }
  - { when: { mark: conflict, node: n1 }, restart: n1 }
