# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://github.com/lni/dragonboat/issues/106
# The thread describes this risk; it does not report an outage. The times are ours.
scenario: raft-witness-ahead
about: One data centre commits with the witness and then fails. The majority that remains cannot elect a leader, because only the witness has those entries.
protocol: raft
nodes: 5
options: { n3: { priority: 50 }, n4: { priority: 50 }, n5: { witness: true } }
clients: { count: 2, rate: 10/s, mix: { write: 1 } }
run: { for: 6s, settle: 3s, seeds: 1..20 }
faults:
  - { at: 1s, partition: [[n1, n2, n5], [n3, n4]], for: 2s }
  - { at: 2900ms, crash: [n1, n2], for: 3s }
variants:
  witness: { expect.metrics: { longest-outage: { atLeast: 3s } } }
  full-member:
    options.n5: { witness: null, priority: 50 }
    expect.metrics: { longest-outage: { atMost: 2500ms } }
