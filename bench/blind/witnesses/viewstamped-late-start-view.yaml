# Fails with --bug late-start-view, and passes without it.
scenario: viewstamped-late-start-view
protocol: { use: ../viewstamped.js }
run: { for: 3s, settle: 2s, seed: 1 }
faults:
  - { at: 500ms, crash: n1, for: 700ms }
  - { when: { send: StartView, to: n3 }, message: { delay: 400ms } }
  - { when: { deliver: StartView, to: n3 }, crash: n2, for: 1s }
