# rocksdict rewrites its settings in place whenever it opens a database.
extends: ./store.yaml
scenario: rocksdict
protocol: { run: python3 -B load.py on_rocksdict }
run: { for: 1s }
faults:
  - { at: 400ms, kill: n1, for: 20ms }
  - { when: { truncate: rocksdict-config.json }, kill: n1, for: 20ms }
variants:
  at-once: {}
  later: { faults.1.when.delay: 300ms }
