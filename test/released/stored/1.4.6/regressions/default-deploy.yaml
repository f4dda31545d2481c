# Shrunk from deploy.yaml, deploy, seed 1. It violates one-restart:
# A node restarts again.

# In the original run, the failure needs the deployment of n1 at 0.500 s for 500 ms.

#   0.010 s      ▲ deployment of n1
#   0.100 s  n1  ✖ crashes
#   0.100 s  n1  ↻ restarts

scenario: deploy-shrunk
about: A shrunk run that violates one-restart.
protocol: { use: ../peers.mjs }
run: { for: 100ms, settle: 0s, seeds: 1..1 }
expect:
  always:
    - one-restart
  eventually: []
nodes: 1
clients: { count: 0 }
faults:
  - { at: 10ms, deploy: n1 }
