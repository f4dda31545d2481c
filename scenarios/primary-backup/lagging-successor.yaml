# yaml-language-server: $schema=../../schema/scenario.json
# Source: maximum_lag_on_failover in https://access.crunchydata.com/documentation/patroni/latest/replication_modes
scenario: primary-backup-lagging-successor
about: The backup falls behind, and then the primary crashes. A maximum lag saves the writes, at the cost of an outage.
protocol: { use: primary-backup, mode: asynchronous }
nodes: 2
clients: { count: 2, rate: 20/s }
run: { for: 4s, settle: 1s, seeds: 1..20 }
faults:
  - { at: 500ms, block: { from: n1, to: n2 }, for: 1500ms }
  - { at: 1500ms..1600ms, crash: n1, for: 2s }
variants:
  any-lag:
    expect.metrics: { lost-writes: { atLeast: 10 } }
  limited:
    protocol.maxLag: 5
    expect:
      sometimes: [too-far-behind]
      metrics: { lost-writes: { atMost: 0 }, longest-outage: { atLeast: 1900ms } }
