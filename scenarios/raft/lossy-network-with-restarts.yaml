# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-lossy-network-with-restarts
about: Messages are lost, duplicated, corrupted and reordered while servers restart. Every increment is still applied exactly once.
# With one entry per message, entries are lost individually and logs differ in length when a leader fails.
protocol: { use: raft, electionTimeout: 150..300ms, heartbeat: 40ms, batch: 1 }
nodes: 5
clients: { count: 3, workload: counter, rate: 30/s }
network: { latency: { exponential: { min: 1ms, mean: 12ms } }, loss: 10%, duplicate: 5%, corrupt: 1% }
disk: { sync: 500us..5ms }
run: { for: 14s, settle: 4s, seeds: 1..200 }
faults:
  - { at: 2s, restart: leader }
  - { at: 3.5s, crash: { any: 2 }, for: 500ms..1500ms }
  - { at: 5.5s, restart: { any: 2 } }
  - { at: 6s, restart: leader }
  - { at: 7s, restart: all }
  - { at: 8.5s, pause: leader, for: 400ms..1s }
  - { at: 10s, crash: minority, for: 1s }
  - { at: 12s, restart: all }
expect:
  eventually:
    - { progress: true, within: 2s, after: settle }
  sometimes: [log-mismatch, log-truncated, duplicate-suppressed, retry-answered, split-vote]
  metrics:
    longest-outage.p99: { atMost: 3s }
    lost-writes: { atMost: 0 }
