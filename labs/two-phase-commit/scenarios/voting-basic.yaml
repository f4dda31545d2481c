scenario: voting-basic
about: Nothing fails, or each server in turn is cut off for a moment.
extends: ../base.yaml
run: { seeds: 1..3 }
variants:
  no-faults: { run.for: 100ms }
  cut-off:
    faults:
      - { at: 200..220ms, isolate: participant1, for: 200ms }
      - { at: 600..620ms, isolate: participant2, for: 200ms }
      - { at: 1000..1020ms, isolate: participant3, for: 200ms }
      - { at: 1400..1420ms, isolate: coordinator1, for: 200ms }
