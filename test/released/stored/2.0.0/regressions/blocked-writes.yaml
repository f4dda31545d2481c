# Shrunk from writes.yaml, blocked-writes, seed 1. It violates progress:
# updates stopped working. They last worked at 0.921 s and were next tried at 2.912 s. The run was given extra
# time until 25.600 s. If that is intended, write this under 'expect': mayStop: [updates]

#            n1  c1
#   0.000 s  ●   │    n1 writes hasStarted = true
#   0.921 s  ├──▶«    c1 write x3 = 1 succeeds; n1 answers
#   1.000 s  ✖   │    n1 crashes
#   2.000 s  ↻   │    n1 restarts (on disk: hasStarted true, state {…})
#   2.916 s  ●◀──┤    n1 receives Request from c1 (cas x3 [1 3])
#   5.386 s  │   ?    c1 gives up on cas x3 [1 3] (after 2.47 s; outcome unknown); its Attempt timer had expired

#   states  last sent               last received                pending timers
#     n1    Reply to c1 at 5.576 s  Request from c1 at 25.548 s  none

#   repeats since 5.581 s
#     c1 → n1: Request (159 times)

scenario: blocked-writes-shrunk
savedBy: 2.0.0
about: A shrunk run that violates progress.
protocol: { use: ../warm-up.mjs, servesReads: true, warmUp: 60s }
clients: { count: 1, rate: 1/s }
run: { for: 2s, seeds: 1..1 }
faults:
  - { at: 1s, crash: n1 }
