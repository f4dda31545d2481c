scenario: power-cut
protocol:
  run:
    db: { system: postgres, init: ./schema.sql, synchronous_commit: 'off' }
    api:
      run: python3 app.py
      env: { DATABASE_URL: 'postgres://postgres@db/postgres?keepalives_idle=1' }
      ready: Listening
      after: db
      restart: always
    load: { run: python3 load.py, after: api }
clients: { from: load, workload: lin-kv }
faults: [{ at: 500ms..1s, crash: db, for: 1s }]
run: { for: 3s, settle: 3s, seeds: 1..5 }
expect: { metrics: { recovery-time.max: { atMost: 5s } } }
