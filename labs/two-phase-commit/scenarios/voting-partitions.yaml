scenario: voting-partitions
about: Servers are cut off in the middle of transactions, often or for a long time.
extends: ../base.yaml
run: { seeds: 1..6 }
variants:
  frequent:
    nemesis:
      - { partition: random, gap: 50..200ms, for: 50..600ms }
      - { block: { from: coordinator1, to: { any: 1 } }, gap: 100..400ms, for: 50..300ms }
  long:
    protocol.busyFor: 400ms
    run.for: 20s
    faults:
      # The delay keeps several transactions open when the participant is cut off.
      - { at: 0s, link: { from: coordinator1, to: all }, delay: 30ms, for: 400ms }
      - { at: 100..400ms, isolate: any }
