# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-restarts-during-elections
about: Servers restart in the middle of elections and must remember their votes.
# The timeouts are close to the round-trip time, so candidates compete in the same term and every vote matters.
protocol: { use: raft, electionTimeout: 100..200ms, heartbeat: 40ms }
nodes: 5
clients: { count: 2, workload: register, rate: 20/s, keys: 2 }
network: { latency: 10..50ms }
run: { for: 12s, settle: 3s, seeds: 1..200 }
faults:
  - { at: 2s, crash: leader, for: 1s }
  - { at: 2.10s..2.30s, restart: { any: 2 } }
  - { at: 2.10s..2.30s, restart: { any: 2 } }
  - { at: 4s, crash: leader, for: 1s }
  - { at: 4.10s..4.30s, restart: { any: 2 } }
  - { at: 4.10s..4.30s, restart: { any: 2 } }
  - { at: 6s, crash: leader, for: 1s }
  - { at: 6.10s..6.30s, restart: { any: 2 } }
  - { at: 6.10s..6.30s, restart: { any: 2 } }
  - { at: 8s, crash: leader, for: 1s }
  - { at: 8.10s..8.30s, restart: { any: 2 } }
  - { at: 8.10s..8.30s, restart: { any: 2 } }
  - { at: 10s, crash: leader, for: 1s }
  - { at: 10.10s..10.30s, restart: { any: 2 } }
  - { at: 10.10s..10.30s, restart: { any: 2 } }
expect:
  eventually:
    - { progress: true, within: 2s, after: settle }
  sometimes: [split-vote, log-mismatch, earlier-term-committed]
  metrics:
    failover-time.p50: { atMost: 1s }
    lost-writes: { atMost: 0 }
