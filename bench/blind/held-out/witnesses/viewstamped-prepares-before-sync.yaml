# Fails with --bug prepares-before-sync, and passes without it.
scenario: viewstamped-prepares-before-sync
protocol: { use: ../viewstamped.js }
run: { for: 3s, settle: 2s, seed: 1 }
disk: { sync: 2..5ms }
faults:
  - { when: { sent: Prepare, nth: 20 }, restart: sender }
