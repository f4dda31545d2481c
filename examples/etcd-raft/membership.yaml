scenario: etcd-membership
about: A node joins, takes over the leadership and crashes while another node is removed.
protocol: { run: [./kv37], speaks: maelstrom }
nodes: 3
clients: { count: 3, workload: lin-kv, rate: 20/s, keys: 3 }
network: { latency: 2..10ms, loss: 1% }
run: { for: 3s, settle: 2s, seeds: 1..10 }
faults:
  - { at: 500ms, reconfigure: { add: n4 } }
  - { at: 1200ms, reconfigure: { transfer: n4 } }
  - { at: 2s, reconfigure: { remove: n1 } }
  - { at: 2010ms, crash: leader, torn: true, for: 300ms }
expect:
  always: [linearizable, state-machine-safety, election-safety]
  sometimes: [snapshot-installed]
