scenario: snapshots-basic
about: Storage stays bounded, and all servers restart from their snapshots.
extends: ./snapshots-base.yaml
clients: { count: 5, rate: 30/s, keys: 20 }
run: { for: 4s, settle: 2s, seeds: 1..1 }
faults: [{ at: 3s, crash: all, for: 200ms }]
expect:
  always: [election-safety, state-machine-safety, linearizable, bounded-storage]
  eventually: [{ progress: true, within: 2s, after: settle }]
