scenario: termination-restarts
about: The coordinator stays down, and participants restart before they can tell the others.
extends: ../base.yaml
protocol: { busyFor: 600ms }
run: { for: 3s, seeds: 1..10 }
faults:
  - { at: 0s, link: { from: coordinator1, to: all }, loss: 30%, jitter: 20ms }
  - { at: 0s, block: { from: all-members, to: all-members }, for: 1500ms }
  - { at: 300..600ms, crash: coordinator1, for: forever }
  - { at: 700ms..1s, crash: all, for: 100ms }
  - { at: 0s, link: { from: all-members, to: all-members }, loss: 50%, duplicate: 30%, jitter: 50ms }
expect:
  eventually: [{ termination: true, within: 5s, after: settle }]
variants:
  short-partition: {}
  long-partition: { faults.1.for: 14s, run.for: 15s, run.seeds: 1..3 }
  # Only participant1 hears the coordinator's last decisions. It tells participant2, which must later tell participant3.
  relay:
    protocol.busyFor: 400ms
    run.for: 4s
    run.seeds: 1..3
    faults:
      - { at: 0s, link: { from: participant1, to: coordinator1 }, delay: 200ms }
      - { at: 300ms, block: { from: coordinator1, to: participant2 } }
      - { at: 300ms, isolate: participant3 }
      - { at: 1500ms, crash: coordinator1, for: forever }
      - { at: 3500ms, crash: participant1, for: forever }
      - { at: 3600ms, restart: participant2 }
