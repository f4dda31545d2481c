# Without a unique key, two concurrent statements can both insert the same order.
scenario: postgres-race
protocol:
  run:
    db: { system: postgres, synchronous_commit: 'off' }
    test: ./race.sh
network: { latency: 100us..300us }
run: { for: 30s, settle: 1s, seeds: 1..5, tests: [test] }
variants:
  plain: {}
  unique: { protocol.env.KEY: unique }
