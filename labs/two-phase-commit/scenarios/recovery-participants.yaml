scenario: recovery-participants
about: Participants crash at any step, while old messages are still in flight.
extends: ../base.yaml
run: { seeds: 1..10 }
faults:
  - { at: 0s, link: { from: coordinator1, to: all }, loss: 10%, duplicate: 80%, jitter: 30ms }
  - { at: 0s, disk: all, sync: 5ms }
variants:
  after-votes:
    nemesis: [{ when: { observe: 'transaction:voted', delay: 1us }, chance: 10%, restart: sender }]
  restarts:
    nemesis: [{ crash: any, every: 60ms, for: 1..30ms }]
  with-coordinator:
    nodes: 2
    faults.0.jitter: 100ms
    nemesis:
      - { crash: any, every: 150ms, for: 1..200ms }
      - { crash: coordinator1, every: 300ms, for: 1..50ms }
