scenario: replication-basic
about: Commands commit although one server is cut off for a while, and later fails.
extends: ./base.yaml
clients: { count: 3, rate: 5/s, keys: 2, ask: any }
run: { for: 3500ms, settle: 2s, seeds: 1..1 }
faults:
  - { at: 700ms, isolate: n1, for: 2s }
  - { at: 3200ms, crash: n1, for: forever }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  n1-fails: { faults.0.isolate: n1, faults.1.crash: n1 }
  n2-fails: { faults.0.isolate: n2, faults.1.crash: n2 }
  n3-fails: { faults.0.isolate: n3, faults.1.crash: n3 }
