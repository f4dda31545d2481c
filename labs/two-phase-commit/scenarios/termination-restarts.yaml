scenario: termination-restarts
about: The coordinator stays down, and the participants restart before they can reach each other.
extends: ../base.yaml
protocol: { busyFor: 600ms }
run: { for: 3s, seeds: 1..10 }
faults:
  - { at: 0s, link: { from: coordinator1, to: all }, loss: 30%, jitter: 20ms }
  - { at: 0s, block: { from: all, to: all }, for: 1500ms }
  - { at: 300..600ms, crash: coordinator1, for: forever }
  - { at: 700ms..1s, crash: all, for: 100ms }
  - { at: 0s, link: { from: all, to: all }, loss: 50%, duplicate: 30%, jitter: 50ms }
expect:
  eventually: [{ termination: true, within: 5s, after: settle }]
variants:
  short-partition: {}
  long-partition: { faults.1.for: 14s, run.for: 15s, run.seeds: 1..3 }
