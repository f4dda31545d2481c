# yaml-language-server: $schema=../../schema/scenario.json
scenario: primary-backup-primary-crash
about: The primary crashes under load. The replication mode determines whether acknowledged updates survive.
protocol: primary-backup
nodes: 3
clients: { count: 5, workload: register, rate: 50/s, keys: 2 }
network: { latency: 5..15ms }
run: { for: 3s, settle: 2s, seeds: 1..60 }
faults:
  - { at: 1s..1100ms, crash: primary, for: 1s }
variants:
  synchronous: { protocol.mode: synchronous, expect.metrics.lost-writes.max.atMost: 0 }
  semi-synchronous: { protocol.mode: semi-synchronous, expect.metrics.lost-writes.max.atMost: 0 }
  # The primary waits for no backup, so the new primary silently lacks the latest updates. The old primary discovers the
  # loss when it restarts.
  asynchronous: { protocol.mode: asynchronous, expect.metrics.lost-writes.max.atLeast: 1, expect.violated: [linearizable] }
expect:
  eventually:
    - { progress: true, within: 1s, after: crash }
    - { progress: true, within: 1s, after: settle }
  sometimes: [primary-replaced, state-transferred]
  metrics:
    recovery-time.p99: { atMost: 700ms }
