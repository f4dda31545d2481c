# Fails with --bug misses-leader-restart, and passes without it.
scenario: in-sync-misses-leader-restart
protocol: { use: ../in-sync.js }
run: { for: 3s, settle: 2s, seed: 1 }
faults:
  - { at: 500ms, crash: controller1, for: 300ms }
  - { at: 600ms, restart: leader }
