scenario: replication-unreliable
about: Messages between servers are lost, duplicated and reordered.
extends: ./base.yaml
clients: { count: 4, rate: 10/s, keys: 2, timeout: 300ms }
run: { for: 5s, settle: 2s, seeds: 1..3 }
faults:
  - { at: 0s, link: { from: all, to: all }, loss: 10%, duplicate: 20%, jitter: 60ms }
nemesis:
  - { isolate: leader, every: 1s, for: 300..800ms }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
