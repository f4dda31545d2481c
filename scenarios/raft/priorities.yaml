# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://github.com/eBay/NuRaft/blob/master/docs/leader_election_priority.md
# The priorities and the crash are those of its second example. The return of n1 and n2 is ours.
scenario: raft-priorities
about: Both preferred servers crash. A server of the next priority takes over one election timeout later than usual, and hands back when they return.
protocol: raft
nodes: 5
options: { n3: { priority: 80 }, n4: { priority: 80 }, n5: { priority: 50 } }
clients: { count: 2, rate: 10/s }
run: { for: 5s, settle: 2s, seeds: 1..20 }
faults:
  - { at: 1s, crash: [n1, n2], for: 2s }
expect:
  sometimes: [leadership-handed-over]
  metrics:
    failover-time.max: { atLeast: 250ms, atMost: 1500ms }
