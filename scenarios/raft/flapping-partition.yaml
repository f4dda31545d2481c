# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-flapping-partition
about: A flapping partition causes repeated leader changes. Logs diverge and are repaired, and no acknowledged write is lost.
protocol: raft
nodes: 5
clients: { count: 3, workload: register, rate: 40/s, keys: 4 }
network: { latency: 2..10ms }
run: { for: 14s, settle: 3s, seeds: 1..200 }
faults:
  - { at: 2s, partition: majority-minority, for: 300ms..900ms }
  - { at: 3.5s, partition: majority-minority, for: 300ms..900ms }
  - { at: 5s, partition: majority-minority, for: 300ms..900ms }
  - { at: 6.5s, partition: halves, for: 300ms..900ms }
  - { at: 8s, partition: bridge, for: 300ms..900ms }
  - { at: 9.5s, partition: majorities-ring, for: 300ms..900ms }
  - { at: 11s, partition: majority-minority, for: 300ms..900ms }
expect:
  eventually:
    - { leader: one, within: 1s, after: settle }
    - { converged: true, within: 1s, after: settle }
    - { progress: true, within: 1s, after: settle }
  sometimes: [leader-stepped-down, log-truncated, log-mismatch, retry-answered, earlier-term-committed]
  metrics:
    longest-outage.p99: { atMost: 2s }
    availability: { atLeast: 90% }
    lost-writes: { atMost: 0 }
