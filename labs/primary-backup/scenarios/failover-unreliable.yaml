scenario: failover-unreliable
about: Messages are lost, duplicated and reordered before the primary fails.
extends: ../replication-base.yaml
clients: { count: 3, rate: 15/s, workload: counter }
run: { for: 5s, settle: 2s, seeds: 1..10 }
faults:
  - { at: 0s, link: { from: all-members, to: all-members }, loss: 10%, duplicate: 20%, jitter: 20ms, for: 3s }
  - { at: 4500ms, crash: primary, for: forever }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  before-the-failure: {}
  until-the-failure: { faults.0.for: 4500ms, faults.0.loss: 5%, faults.0.jitter: 40ms, faults.0.duplicate: 50% }
