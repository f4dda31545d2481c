# Fails with --bug read-skips-write-back, and passes without it.
scenario: caspaxos-read-skips-write-back
protocol: { use: ../caspaxos.js }
run: { for: 3s, settle: 2s, seed: 1 }
nodes: 3
clients: { count: 4, keys: 1, ask: any, mix: { read: 4, write: 1 } }
network: { loss: 15% }
