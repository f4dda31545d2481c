scenario: replication-churn
about: Leaders are cut off in quick succession.
extends: ./base.yaml
clients: { count: 3, rate: 10/s, keys: 2 }
run: { for: 10s, settle: 2s, seeds: 1..3 }
nemesis:
  - { when: { observe: leader }, chance: 30%, isolate: sender, for: 300..700ms }
  - { isolate: leader, every: 400ms, for: 300..700ms }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
