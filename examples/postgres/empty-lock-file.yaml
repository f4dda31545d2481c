# PostgreSQL creates a lock file and then writes to it. If it is killed in between, it does not start again.
scenario: postgres-empty-lock-file
protocol: { system: postgres }
run: { for: 8s, settle: 2s, seeds: 1..5 }
faults: [{ at: 1s, kill: postgres1, for: 10ms }]
variants:
  at-once: { nemesis: [{ when: { create: '*.lock' }, chance: 100%, kill: sender, for: 10ms, max: 20 }] }
  later: { nemesis: [{ when: { create: '*.lock', delay: 50ms }, chance: 100%, kill: sender, for: 10ms, max: 20 }] }
