# ZODB renames its file away before it renames the packed file into place.
extends: ./store.yaml
scenario: zodb
protocol: { run: python3 -B load.py on_zodb }
run: { for: 1s }
variants:
  at-once: { faults: [{ when: { rename: Data.fs.old }, kill: n1, for: 20ms }] }
  later: { faults: [{ when: { rename: Data.fs.old, delay: 500ms }, kill: n1, for: 20ms }] }
