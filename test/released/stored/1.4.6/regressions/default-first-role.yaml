# Shrunk from first-role.yaml, first-role, seed 1. It violates one-leader:
# Both nodes lead.

#            n1  n2
#   0.000 s  ●   │    n1 sends Hello to n2
#   0.003 s  ├──▶●    n2 receives Hello from n1

scenario: first-role-shrunk
about: A shrunk run that violates one-leader.
protocol: { use: ../peers.mjs }
run: { for: 100ms, settle: 0s, seeds: 1..1 }
expect:
  always:
    - one-leader
  eventually: []
nodes: 2
clients: { count: 0 }
