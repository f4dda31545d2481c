scenario: termination-races
about: A participant asks the others while the coordinator is still collecting votes.
extends: ../base.yaml
nodes: 2
run: { seeds: 1..6 }
faults:
  - { at: 0s, link: { from: coordinator1, to: participant2 }, jitter: 600ms, duplicate: 30% }
explore:
  crashes: 0
  timers: { NewTransaction: 1 }
variants:
  late-requests: {}
  three-participants: { nodes: 3 }
  restarts:
    # All votes are then yes, so that no refusal hides a forgotten abort.
    protocol.busyFor: 0s
    run.for: 20s
    faults.1: { at: 0s, disk: participant2, sync: 20ms }
    nemesis: [{ restart: participant2, every: 200ms }]
    explore.crashes: 1
