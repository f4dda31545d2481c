# yaml-language-server: $schema=../../schema/scenario.json
# Source: "switchover" in https://repmgr.org/docs/current/repmgr-concepts.html
scenario: primary-backup-switchover
about: A planned switchover loses no writes, even with asynchronous replication. Crashing the primary instead does.
protocol: { use: primary-backup, mode: asynchronous }
clients: { count: 3, rate: 40/s }
network: { latency: 1..10ms }
run: { for: 2s, settle: 1s, seeds: 1..20 }
variants:
  planned:
    faults: [{ at: 1s..1100ms, reconfigure: { transfer: n3 } }]
    expect:
      sometimes: [primary-replaced]
      metrics: { lost-writes: { atMost: 0 }, longest-outage: { atMost: 300ms } }
  crashed:
    faults: [{ at: 1s..1100ms, crash: primary }]
    expect.metrics: { lost-writes.max: { atLeast: 1 } }
