# Shrunk from all.yaml, all, seed 1. It violates progress:
# not within 2 s after settle (2.000 s): no response since 0.987 s for c1 (cas of x4); no node is primary. If
# that is intended, write this under 'expect': mayStop: [all]
# Shrinking did not finish. The limit of 1 run was reached. More runs may give a smaller scenario.

#            n1    n2    n3    view1 c1
#   0.000 s  │     │     │     ●     │      view1 becomes view-service in view 1
#   0.042 s  ├─────┼─────┼────▶●     │      view1 writes view = number 2, primary n1, backups [n2 n3],
#            │     │     │     │     │      acknowledged true, deposed none, and sends View to n1 (number 2,
#            │     │     │     │     │      primary n1, backups [n2 n3], joining [], sentUs 40000, lease 0); on
#            │     │     │     │     │      Ping
#   0.979 s  ├────▶•     │     │     │      n2 reports replica update (view 2), appends log entry 39 (view 2,
#            │     │     │     │     │      cas x1 [35 39]), and sends ReplicateAck to n1 (view 2, held 39,
#            │     │     │     │     │      position none, refused false, received none); on Replicate
#   0.990 s  │     ■     ■     │     │      n2 commits up to 39, and sends ReplicateAck to n1 (view 2, held 39,
#            │     │     │     │     │      position none, refused false, received none); on Replicate; so does
#            │     │     │     │     │      n3
#   0.993 s  ●◀────┤     │     │     │      n1 receives ReplicateAck from n2 (view 2, held 39, position none,
#            │     │     │     │     │      refused false, received none)
#   1.000 s  ●◀────┼─────┼─────┼─────┤      n1 appends log entry 40 (view 2, cas x4 [24 40]), and sends
#            │     │     │     │     │      Replicate to n2 n3 (view 2, committed 39, exchange 79, previous.view
#            │     │     │     │     │      2, previous.length 39); on Request
#   1.000 s  ▲     ▲     ▲     │     │      block from n1 to n2 n3
#   1.002 s  │     │     ↛     │     │      Replicate from n1 to n3 is blocked (view 2, committed 39, exchange
#            │     │     │     │     │      79, previous.view 2, previous.length 39)
#   2.787 s  ●     │     │     │     │      n1 sends Replicate to n2 n3 (view 2, committed 39, exchange 79,
#            │     │     │     │     │      previous.view 2, previous.length 39)

#   states
#     n1     role primary · view 2 · primary n1 · backups [n2 n3] · log 62 · durable 62 · committed 39
#            pending timers Resend in 6.13 ms, Report in 20 ms
#     n2     role backup · view 2 · primary n1 · backups [n2 n3] · log 39 · durable 39 · committed 39
#            pending timers Report in 20 ms
#     n3     role backup · view 2 · primary n1 · backups [n2 n3] · log 39 · durable 39 · committed 39
#            pending timers Report in 20 ms
#     view1  role view-service · number 2 · primary n1 · backups [n2 n3] · acknowledged true · deposed none
#            suspected [] · pending timers Check in 20 ms

#   repeats since 1.000 s
#     n1..n3: Report timer expires (450 times, every 20 ms)
#       n1..n3 → view1: Ping (450 times)
#           view 2 · position.view 2 · position.length 39..62 · acknowledges false or true · synced []
#           sentUs 1020000..4000000
#       view1 → n1..n3: View (450 times)
#           number 2 · primary n1 · backups [n2 n3] · joining [] · sentUs 1000000..3980000 · lease 0
#     n1: Resend timer expires (150 times, every 20 ms)
#       n1 → n2 n3: Replicate (repeatedly)
#           view 2 · previous.view 2 · previous.length 39 · entries varies · committed 39 · exchange 79 or 80
#       Replicate to n2 n3 is blocked (repeatedly)
#     view1: Check timer expires (150 times, every 20 ms), and nothing is sent
#     c1 → n1 n2 n3 view1: Request (44 times)
#       n2 n3 view1 → c1: Reply (22 times)
#           result.outcome redirect
#       n1: append (22 times)
#           last: n1 appends log entry 62

scenario: all-shrunk
about: A partly shrunk run that violates progress.
protocol: { use: primary-backup }
clients: { count: 1 }
run: { for: 2s, settle: 3s, seeds: 1..1 }
expect:
  always: []
  eventually:
    - progress: true
      within: 2s
      after: settle
faults:
  - { at: 1s, block: { from: primary, to: all }, for: forever }
