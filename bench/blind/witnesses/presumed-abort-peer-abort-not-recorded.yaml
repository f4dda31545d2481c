# Fails with --bug peer-abort-not-recorded, and passes without it.
scenario: presumed-abort-peer-abort-not-recorded
protocol: { use: ../presumed-abort.js }
run: { for: 3s, settle: 2s, seed: 1 }
faults:
  - { at: 500ms, link: { from: coordinator1, to: participant1 }, delay: 300ms, for: 500ms }
