# Fails with --bug acks-before-sync, and passes without it.
scenario: presumed-abort-acks-before-sync
protocol: { use: ../presumed-abort.js }
run: { for: 3s, settle: 2s, seed: 1 }
disk: { sync: 1..5ms }
faults:
  - { when: { sent: Ack, nth: 10 }, crash: sender, for: 200ms }
