# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://github.com/hashicorp/consul/issues/9609 and https://github.com/hashicorp/consul/pull/6186
# Consul takes a snapshot every 16k writes and retains 10k entries. We divide both by 100; the size and the times are ours.
scenario: raft-snapshot-loop
about: A restarted follower never catches up, because the leader compacts its log while the follower receives and installs each snapshot.
protocol:
  use: raft
  snapshotEvery: 160
  trailingEntries: 100
  snapshotSize: 100MB
  snapshotChunk: 2000000
  snapshotInstall: 2s
nodes: 3
options: { n3: { electionTimeout: 600..900ms } }
clients: { count: 4, rate: 20/s, mix: { write: 1 } }
network: { bandwidth: 125MB/s }
run: { for: 6s, settle: 8s, seeds: 1..10 }
faults:
  - { at: 1s, crash: n3, for: 4s }
variants:
  as-reported:
    expect: { sometimes: [snapshot-outdated], eventually: [progress, { converged: true, within: 7s, after: settle }], violated: [converged], always: all }
  longer-log:
    protocol.trailingEntries: 400
    faults.0.for: 7s
    run: { for: 8s, settle: 5s, seeds: 1..10 }
    expect: { sometimes: [snapshot-installed], never: [snapshot-outdated], metrics: { catch-up-time: { atMost: 4s } } }
