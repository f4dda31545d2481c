# Turso resets its WAL although a checkpoint has failed to sync the database.
extends: ./store.yaml
scenario: turso
protocol: { run: python3 -B load.py on_turso }
run: { for: 1s }
faults:
  - { when: { observe: ok }, disk: n1, error: EIO, path: /home/db, once: true, may-exit: true }
  - { when: { observe: ok, nth: 7 }, crash: n1, unsynced: lost, for: 20ms }
variants:
  truncate: {}
  passive: { protocol.env.CHECKPOINT: passive }
