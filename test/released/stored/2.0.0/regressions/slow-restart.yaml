# Shrunk from slow.yaml, slow-restart, seed 1. It violates progress:
# not within 2 s after settle (2.000 s): no response since 0.990 s for c1 (write of x1).
# Shrinking did not finish. The time limit was reached after 1 run. More time may give a smaller scenario.

#            n1  c1
#   0.000 s  ●   │    n1 writes hasStarted = true
#   0.986 s  ●◀──┤    n1 writes state, and sends Reply to c1 (session 0, sequence 5, result.outcome ok,
#            │   │    result.value none); on Request (write x2 = 5)
#   1.000 s  ✖   │    n1 crashes
#   2.000 s  ↻   │    n1 restarts (on disk: hasStarted true, state {…})
#   2.096 s  ●◀──┤    n1 receives Request from c1 (read x1)

#   states  last sent               last received               pending timers
#     n1    Reply to c1 at 0.986 s  Request from c1 at 3.888 s  none

#   repeats since 2.000 s
#     c1 → n1: Request (16 times)

scenario: slow-restart-shrunk
savedBy: 2.0.0
about: A partly shrunk run that violates progress.
protocol: { use: ../warm-up.mjs }
clients: { count: 1, rate: 5/s }
run: { for: 2s, seeds: 1..1 }
faults:
  - { at: 1s, crash: n1 }
