# Fails with --bug truncates-to-watermark, and passes without it.
scenario: in-sync-truncates-to-watermark
protocol: { use: ../in-sync.js }
run: { for: 3s, settle: 2s, seed: 1 }
faults:
  - { at: 500ms, crash: leader, for: 1500ms }
  - { when: { send: Fetch, where: { epoch: 2 } }, crash: receiver, for: 1s }
