# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-reconfigure-once
about: Leadership transfers that are requested once. If they were retried, each would undo the other.
protocol: raft
nodes: 3
clients: { count: 3, rate: 40/s }
run: { for: 2s, settle: 2s, seeds: 1..20 }
faults:
  - { at: 1s, reconfigure: { transfer: n1 }, once: true }
  - { at: 1250ms, reconfigure: { transfer: n2 }, once: true }
expect:
  eventually: [{ progress: true, within: 1s, after: settle }]
  sometimes: [leadership-handed-over]
  metrics: { lost-writes: { atMost: 0 } }
