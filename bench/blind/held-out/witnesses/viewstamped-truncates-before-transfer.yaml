# Fails with --bug truncates-before-transfer, and passes without it.
scenario: viewstamped-truncates-before-transfer
protocol: { use: ../viewstamped.js }
run: { for: 3s, settle: 2s, seed: 1 }
faults:
  - { at: 500ms, isolate: n2, for: 700ms }
  - { at: 1s, crash: n3, for: 700ms }
nemesis:
  - { when: { send: StartView }, chance: 70%, message: drop }
  - { when: { send: GetState }, chance: 30%, isolate: receiver, for: 600ms, max: 1 }
  - { restart: any, every: 500ms }
