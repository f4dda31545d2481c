# Fails with --bug no-inquiry-after-restart, and passes without it.
scenario: presumed-abort-no-inquiry-after-restart
protocol: { use: ../presumed-abort.js }
run: { for: 3s, settle: 2s, seed: 1 }
faults:
  - { when: { durable: records, node: participant1, nth: 5 }, crash: participant1, for: 600ms }
