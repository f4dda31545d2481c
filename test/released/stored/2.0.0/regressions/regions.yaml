# Shrunk from regions.yaml, regions, seed 1. It violates linearizable:
# c1's read of x1 returned 18 at 2.528 s, but x1 was 59, after c1's write 59 returned at 1.502 s
# Shrinking did not finish. The limit of 1 run was reached. More runs may give a smaller scenario.

#            n1    n2    view1 c1
#   0.006 s  ★◀────┼─────┤     │      n1 becomes primary of view 1
#   1.453 s  ├─────┼─────┼────▶«      c1 read x1 returns 16; n1 answers as primary of view 3
#   1.500 s  ✖     │     │     │      n1 crashes
#   1.502 s  ├─────┼─────┼────▶«      c1 write x1 = 59 succeeds; n1 answers as primary of view 3
#   1.742 s        ★◀────┤     │      n2 becomes primary of view 5
#   2.000 s  ↻     │     │     │      n1 restarts (on disk: view 3)
#   2.528 s  │     ├─────┼────▶«      c1 read x1 returns 18; n2 answers as primary of view 7

scenario: regions-shrunk
savedBy: 2.0.0
about: A partly shrunk run that violates linearizable.
protocol: { use: primary-backup, mode: asynchronous }
regions:
  us:
    - n1
    - view1
    - c1
  eu:
    - n2
  ap:
    - n3
    - c2
network: { between: { us: { eu: 35ms, ap: 70ms }, eu: { ap: 110ms } } }
clients: { count: 2, rate: 20/s, keys: 1 }
run: { for: 2s, settle: 2s, seeds: 1..1 }
expect:
  always:
    - linearizable
  eventually: []
faults:
  - { at: 1500ms, crash: primary, for: 500ms }
