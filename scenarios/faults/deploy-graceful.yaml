# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-deploy-graceful
about: A rolling restart stops one server at a time, and a leader hands over its role before it stops.
protocol: { use: raft, transferOnStop: true }
nodes: 3
clients: { count: 3, rate: 40/s }
run: { for: 5s, settle: 2s, seeds: 1..20 }
faults:
  - { at: 1s, deploy: all, graceful: true, every: 1s, down: 300ms }
expect:
  sometimes: [release-installed]
  metrics: { lost-writes: { atMost: 0 } }
