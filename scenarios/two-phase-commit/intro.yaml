# yaml-language-server: $schema=../../schema/scenario.json
scenario: two-phase-commit-intro
about: Two participants vote on one transfer. If the coordinator crashes before it decides, both are blocked until it restarts.
protocol: two-phase-commit
nodes: 2
network: { latency: 4..6ms }
run: { for: 1s, settle: 1s, seeds: 1..20 }
steps:
  - request c1 coordinator1 transfer participant1 participant2
