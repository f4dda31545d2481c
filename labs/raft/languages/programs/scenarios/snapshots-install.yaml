scenario: snapshots-install
about: A follower misses entries that the others have discarded, and is then needed for a majority.
extends: ./snapshots-base.yaml
clients: { count: 4, rate: 15/s, keys: 20 }
run: { for: 4s, settle: 2s, seeds: 1..2 }
faults:
  - { at: 500ms, crash: n1, for: 1500ms }
  - { at: 2s, crash: n2, for: forever }
  - { at: 3s, restart: [n1, n3] }
expect:
  always: [election-safety, state-machine-safety, linearizable, bounded-storage]
  eventually: [{ progress: true, within: 2s, after: settle }]
