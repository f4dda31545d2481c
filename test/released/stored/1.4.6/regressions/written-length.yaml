# Shrunk from periods.yaml, periods, seed 1. It violates swept:
# No node has swept.

#   0.100 s      ═ settle begins (all faults end, except permanent ones)

scenario: periods-shrunk
about: A shrunk run that violates swept.
protocol: { use: ../slow-timer.mjs }
run: { for: 100ms, settle: 0s, seeds: 1..1 }
nodes: 1
clients: { count: 0 }
expect:
  always:
    - swept
  eventually: []
