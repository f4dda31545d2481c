scenario: snapshots-churn
about: Snapshots are lost, duplicated and delayed while servers are cut off and crash.
extends: ./snapshots-base.yaml
clients: { count: 5, rate: 20/s, keys: 10, timeout: 300ms }
run: { for: 6s, settle: 2s, seeds: 1..2 }
faults:
  - { at: 0s, link: { from: all, to: all }, loss: 5%, duplicate: 20%, jitter: 40ms }
nemesis:
  - { crash: any, every: 2s, for: 200..800ms, keep: majority }
  - { isolate: any, every: 700ms, for: 200..800ms, keep: majority }
expect:
  always: [election-safety, state-machine-safety, linearizable, bounded-storage]
  eventually: [{ progress: true, within: 2s, after: settle }]
