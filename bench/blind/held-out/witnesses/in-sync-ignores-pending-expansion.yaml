# Fails with --bug ignores-pending-expansion, and passes without it.
scenario: in-sync-ignores-pending-expansion
protocol: { use: ../in-sync.js }
run: { for: 3s, settle: 2s, seed: 5 }
faults:
  - { at: 300ms, isolate: follower, for: 600ms }
  - { at: 850ms, block: { from: controller1, to: leader }, for: 1s }
  - { at: 1100ms, block: { from: leader, to: { any: 1, of: follower } }, for: 1s }
  - { at: 1250ms, crash: leader, for: 1s }
