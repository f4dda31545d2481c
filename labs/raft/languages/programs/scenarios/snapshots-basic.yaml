scenario: snapshots-basic
about: Storage stays bounded, and all servers restart from their snapshots. One is cut off for a while, and later fails.
extends: ./snapshots-base.yaml
clients: { count: 5, rate: 30/s, keys: 20 }
run: { for: 4s, settle: 2s, seeds: 1..1 }
faults:
  - { at: 1s, isolate: n1, for: 1500ms }
  - { at: 3800ms, crash: n1, for: forever }
  - { at: 3s, crash: all, for: 200ms }
expect:
  always: [election-safety, state-machine-safety, linearizable, bounded-storage]
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  n1-fails: { faults.0.isolate: n1, faults.1.crash: n1 }
  n2-fails: { faults.0.isolate: n2, faults.1.crash: n2 }
  n3-fails: { faults.0.isolate: n3, faults.1.crash: n3 }
