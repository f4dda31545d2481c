scenario: recovery-coordinator
about: The coordinator crashes at any step, also while it waits for its disk.
extends: ../base.yaml
run: { seeds: 1..10 }
faults:
  - { at: 0s, link: { from: all, to: all }, loss: 10%, duplicate: 30%, jitter: 10ms }
  - { at: 0s, disk: coordinator1, sync: 10ms }
variants:
  restarts:
    nemesis: [{ crash: coordinator1, gap: 5..150ms, for: 1..20ms }]
  after-decisions:
    nemesis:
      - { when: { observe: 'transaction:decided', delay: 1us }, chance: 5%, crash: coordinator1, for: 1..100ms, max: 1 }
  late-votes:
    nodes: 2
    faults.0.jitter: 200ms
    faults.1.sync: 50ms
    nemesis: [{ crash: coordinator1, gap: 100..700ms, for: 1..20ms }]
  long-outage:
    protocol.busyFor: 400ms
    run.for: 20s
    faults.2: { at: 100..400ms, crash: coordinator1 }
