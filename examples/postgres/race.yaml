# Without a unique key, two concurrent statements can both insert the same order.
scenario: postgres-race
protocol:
  speaks: sockets
  prepare: { db: ./prepare.sh }
  run: { db: ./start.sh, test: ./race.sh }
network: { latency: 100us..300us }
run: { for: 60s, settle: 1s, seeds: 1..5, tests: [test] }
variants:
  plain: {}
  unique: { protocol.env.KEY: unique }
