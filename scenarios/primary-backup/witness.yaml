# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://repmgr.org/docs/current/repmgrd-witness-server.html
scenario: primary-backup-witness
about: Two replicas cannot tell a crash from a partition. A witness, n3, gives one side a majority without holding data.
protocol: { use: primary-backup, mode: asynchronous, witnesses: 1 }
nodes: 3
clients: { count: 2, rate: 20/s }
run: { for: 3s, settle: 1s, seeds: 1..20 }
faults:
  - { at: 500ms..600ms, crash: n1, for: 2s }
variants:
  crash:
    expect.metrics: { failover-time: { atMost: 500ms } }
  crash-without-witness:
    nodes: 2
    protocol.witnesses: 0
    protocol.voting: true
    expect: { sometimes: [too-few-votes], metrics: { longest-outage: { atLeast: 1900ms } } }
  partition:
    faults.0: { at: 500ms..600ms, partition: [[n1, n3], [n2, view1]], for: 2s }
    expect: { never: [primary-replaced], metrics: { lost-writes: { atMost: 0 } } }
