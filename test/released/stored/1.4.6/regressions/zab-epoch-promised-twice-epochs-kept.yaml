# Shrunk from scenarios/zab/epoch-promised-twice.yaml, zab-epoch-promised-twice, seed 1. It violates epochs-kept:
# n2 accepted epoch 0 after promising epoch 1.

#            n1  n2
#   0.008 s  ├──▶○    n2 becomes prospect in epoch 1, votes for itself in epoch 1, writes acceptedEpoch = 1, and
#            │   │    sends LeaderInfo to n1 (epoch 1); on FollowerInfo (acceptedEpoch 0)
#   0.011 s  │   ✖    n2 crashes
#   0.012 s  │   ↻    n2 restarts (on disk: acceptedEpoch 1), becomes looking, and writes acceptedEpoch = 0

scenario: zab-epoch-promised-twice-shrunk
about: A shrunk run that violates epochs-kept.
protocol: { use: zab }
nodes: 2
clients: { count: 0 }
run: { for: 100ms, settle: 0s, seeds: 1..1 }
expect:
  always:
    - epochs-kept
  eventually: []
bug: forgets-accepted-epoch
faults:
  - { when: { send: AckEpoch, from: n1, to: n2 }, crash: n2, for: 1ms }
