# Fails with --bug lease-from-ack, and passes without it.
scenario: leased-lease-from-ack
protocol: { use: ../leased.js }
run: { for: 3s, settle: 2s, seed: 1 }
clients: { count: 5, keys: 1, ask: any, mix: { read: 3, write: 1 } }
faults:
  - { at: 800ms, link: { from: { all: follower }, to: leader }, delay: 250ms, for: 1500ms }
  - { at: 1s, block: { from: leader, to: { all: follower } }, for: 1s }
