# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://github.com/hashicorp/consul/issues/1271
scenario: consul-dead-peers
about: A dead server is replaced but never removed. After the next failure, two live servers of four are not a majority.
protocol: { use: raft, electionTimeout: 1..2s, heartbeat: 100ms, preVote: false }
nodes: 3
clients: { count: 2, rate: 5/s, timeout: 1s }
run: { for: 50s, settle: 10s, seeds: 1..10 }
faults:
  - { at: 5s, crash: n1, for: forever }
  - { at: 15s, reconfigure: { add: n4 } }
  - { at: 30s, crash: n2, for: forever }
variants:
  as-reported: { expect.violated: [progress], expect.always: all }
  dead-peer-removed: { faults.3: { at: 20s, reconfigure: { remove: n1 } } }
