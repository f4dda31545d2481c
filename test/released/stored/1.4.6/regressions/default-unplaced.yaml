# Shrunk from unplaced.yaml, unplaced, seed 1. It violates equal-distances:
# n2 is near one node, and far from another.
# Shrinking changed the seed: seed 1 failed in the original scenario, and seed 2 fails in this one.

#            n1  n2
#   0.000 s  ●   │    n1 sends Hello to n2 n3
#   0.012 s  ├──▶●    n2 receives Hello from n1

scenario: unplaced-shrunk
about: A shrunk run that violates equal-distances.
protocol: { use: ../peers.mjs }
run: { for: 100ms, settle: 0s, seeds: 2..2 }
regions:
  a:
    - n1
  b:
    - n2
network: { between: 12ms }
expect:
  always:
    - equal-distances
  eventually: []
nodes: 3
clients: { count: 0 }
