# Fails with --bug counts-duplicate-accepts, and passes without it.
scenario: caspaxos-counts-duplicate-accepts
protocol: { use: ../caspaxos.js }
run: { for: 3s, settle: 2s, seed: 2 }
clients: { count: 4, ask: any }
network: { duplicate: 30% }
faults:
  - { at: 500ms, partition: [[n1, n2], [n3, n4, n5]], for: 700ms }
  - { at: 1700ms, partition: [[n1, n2, n3], [n4, n5]], for: 700ms }
