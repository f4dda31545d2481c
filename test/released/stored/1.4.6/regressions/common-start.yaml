# Shrunk from common-start.yaml, common-start, seed 1. It violates strong-completeness:
# not within 2.99 s after the start of crash (1.001 s): n2 does not suspect n1, which is down.

# In the original run, the failure needs the crash of n1 at 1.001 s.

#            n1  n2
#   1.001 s  ✖   │    n1 crashes
#   1.003 s  ├──▶●    n2 receives Heartbeat from n1 (number 1)

#   states  suspected  pending timers
#     n1    down
#     n2    []         Beat in 9 ms, Freshness in 12.5 ms

#   repeats since 1.001 s
#     n2: Beat timer expires (2 times, every 1 s)
#       n2 → n1: Heartbeat (2 times)
#           number 2 or 3
#       Heartbeat to n1 is dropped because the receiver is down (3 times)

scenario: common-start-shrunk
about: A shrunk run that violates strong-completeness.
protocol: { use: heartbeat, period: 1s, timeout: 3s }
nodes: 2
run: { for: 3s, settle: 1s, seeds: 1..1 }
expect:
  always: []
  eventually:
    - strong-completeness: true
      within: 2990ms
      after: crash
clients: { count: 0 }
faults:
  - { at: 1001ms, crash: n1, for: forever }
