# A coordinator moves money between two PostgreSQL servers with PREPARE TRANSACTION, and loses power in the middle.
# Without its recovery step, a transaction stays in doubt and keeps its locks.
scenario: postgres-two-phase-commit
protocol:
  run:
    coordinator: ./coordinator.ts
    east: &server { system: postgres, init: ./accounts.sql, max_prepared_transactions: 10 }
    west: *server
    audit: ./audit.ts
  options: { recovers: true }
network: { latency: 1ms..5ms }
disk: { sync: 1ms..5ms }
run: { for: 3s, settle: 4s, seeds: 1..10, tests: [audit] }
faults: [{ at: 500ms..1500ms, crash: coordinator, for: 500ms }]
variants:
  recovers: {}
  forgets: { protocol.options.recovers: false }
