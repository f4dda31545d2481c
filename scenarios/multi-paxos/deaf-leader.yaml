# yaml-language-server: $schema=../../schema/scenario.json
scenario: multi-paxos-deaf-leader
about: A leader that can send but not receive cannot make progress, so it steps down.
protocol: multi-paxos
nodes: 5
clients: { count: 3, workload: register, rate: 40/s, keys: 4 }
network: { latency: 2..6ms }
run: { for: 5s, settle: 1s, seeds: 1..200 }
faults:
  - { at: 1s, block: { from: { all: follower }, to: leader }, for: 3s }
expect:
  eventually:
    - { progress: true, within: 1500ms, after: block }
    - { progress: true, within: 1s, after: settle }
  sometimes: [quorum-lost]
  metrics:
    lost-writes: { atMost: 0 }
