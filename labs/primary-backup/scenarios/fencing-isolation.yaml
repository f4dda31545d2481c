scenario: fencing-isolation
about: The primary is cut off from the other servers, but not from its clients. Later, one replica fails.
extends: ../replication-base.yaml
clients: { count: 4, rate: 15/s, workload: documents, keys: 2, ask: any }
run: { for: 6s, settle: 2s, seeds: 1..2 }
faults:
  - { at: 1500ms, isolate: primary, for: 2s }
  - { at: 5500ms, crash: primary, for: forever }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  primary-fails: {}
  n1-fails: { faults.1.crash: n1 }
  n2-fails: { faults.1.crash: n2 }
  n3-fails: { faults.1.crash: n3 }
