# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-disk-slow-sync
about: Every sync of one follower takes 200 ms. The other two servers commit entries without waiting for it.
protocol: raft
nodes: 3
clients: { count: 2, rate: 20/s }
disk: { sync: 1..3ms }
run: { for: 4s, settle: 2s, seeds: 1..20 }
faults:
  - { at: 1s, disk: follower, slow: 200ms, for: 2s }
expect:
  sometimes: [sync-slowed]
  metrics: { available-time: { atLeast: 100% } }
