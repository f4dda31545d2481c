# Fails with --bug accepts-stale-isr, and passes without it.
scenario: in-sync-accepts-stale-isr
protocol: { use: ../in-sync.js }
run: { for: 3s, settle: 2s, seed: 2 }
faults:
  - { at: 0s, crash: [broker2, broker3], for: 100ms }
  - { at: 300ms, isolate: broker2, for: 400ms }
  - { when: { send: AlterIsr, where: { version: 2 } }, message: { delay: 900ms } }
  - { at: 1s, partition: [[broker1], [broker2]], for: 1500ms }
  - { when: { deliver: AlterIsr, where: { version: 2 }, nth: 2 }, crash: broker1, for: 1s }
