scenario: replication-partitions
about: Cut-off leaders keep receiving commands, and their logs are repaired later.
extends: ./base.yaml
clients: { count: 4, rate: 10/s, keys: 2 }
run: { for: 5s, settle: 2s, seeds: 1..3 }
faults:
  - { at: 1s, isolate: leader, for: 1s }
  - { at: 2s, isolate: leader, for: 1s }
  - { at: 3500ms, isolate: follower, for: 1s }
  - { at: 4500ms, crash: leader, for: forever }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
