# Shrunk from timeout.yaml, timeout, seed 1. It violates progress:
# not within 2 s after settle (0.100 s): no response since the start for c1 (cas of x2); leader: n1 (1).

#            n1  c1
#   0.273 s  ★   │    n1 becomes leader of term 1 (votes n1), and appends log entry 1 (term 1, command none)
#   0.283 s  ●◀──┤    n1 appends log entry 2 (term 1, cas x4 [none 3]), and sends Reply to c1 (session 2,
#            │   │    sequence 1, result.outcome ok, result.value none); on Request (cas x4 [none 3]) sent at
#            │   │    0.223 s
#   0.323 s  ◷   │    n1 Heartbeat timer expires
#   0.573 s  ◷   │    n1 Quorum timer expires

#   states
#     n1  role leader · term 1 · votedFor n1 · leader n1 · log 20 · durable 20 · lastTerm 1 · commitIndex 20
#         lastApplied 20 · pending timers Heartbeat in 22.9 ms, Quorum in 273 ms

#   repeats since 0.273 s
#     n1: Heartbeat timer expires (36 times, every 50 ms), and nothing is sent
#     n1: Quorum timer expires (6 times, every 300 ms), and nothing is sent
#     c1 → n1: Request (18 times)
#       n1: append (19 times)
#           last: n1 appends log entry 20
#       n1: commit (19 times)
#           last: n1 commits up to 20
#       n1 → c1: Reply (19 times)
#           result.outcome fail or ok · result.value varies

scenario: timeout-shrunk
about: A shrunk run that violates progress.
protocol: { use: raft }
nodes: 1
clients: { count: 1, retry: { attempts: 1 } }
network: { latency: 60ms }
run: { for: 100ms, settle: 2300ms, seeds: 1..1 }
expect:
  always: []
  eventually:
    - progress: true
      within: 2s
      after: settle
