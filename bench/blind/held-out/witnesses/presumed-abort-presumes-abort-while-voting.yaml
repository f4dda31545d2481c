# Fails with --bug presumes-abort-while-voting, and passes without it.
scenario: presumed-abort-presumes-abort-while-voting
protocol: { use: ../presumed-abort.js }
run: { for: 3s, settle: 2s, seed: 3 }
faults:
  - { at: 500ms, link: { from: participant1, to: coordinator1 }, delay: 200ms, for: 500ms }
