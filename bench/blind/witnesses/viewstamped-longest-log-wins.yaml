# Fails with --bug longest-log-wins, and passes without it.
scenario: viewstamped-longest-log-wins
protocol: { use: ../viewstamped.js }
run: { for: 3s, settle: 2s, seed: 27 }
clients: { count: 5, ask: any }
faults:
  - { at: 500ms, isolate: n1, for: 1s }
  - { when: { observe: commit, node: n3, uptime: 700ms }, crash: n2, for: 1s }
nemesis:
  - { when: { observe: primary }, chance: 70%, isolate: sender, for: 200..500ms, max: 1 }
