scenario: fencing-suspicion
about: The primary loses only its link to the view service, and does not learn that it was replaced.
extends: ../replication-base.yaml
clients: { count: 4, rate: 15/s, workload: list, ask: any }
run: { for: 4s, settle: 2s, seeds: 1..5 }
faults: [{ at: 1500ms, partition: [[primary], [view1]], for: 2s }]
expect:
  always: [election-safety, append-only, no-client-data]
  eventually: [{ progress: true, within: 2s, after: settle }]
explore: { crashes: 1 }
