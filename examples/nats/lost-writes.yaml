# By default, JetStream syncs its files every two minutes, but acknowledges writes at once. This scenario was written with
# knowledge of that setting: one power failure between two partitions leaves a majority that lacks acknowledged writes.
scenario: nats-lost-writes
protocol:
  speaks: sockets
  run: [github.com/nats-io/nats-server/v2, -c, /etc/nats.conf]
  driver: ./driver.ts
  files: { /etc/nats.conf: { from: ./nats.conf } }
  fileSystem: ext4
  logs:
    - { match: new stream leader, role: leader }
nodes: 3
clients: { count: 3, workload: g-set, rate: 3/s, timeout: 1s }
disk: { sync: 1ms..8ms }
run: { for: 26s, settle: 25s, seeds: 1..6 }
faults:
  - { at: 10s, isolate: n3, for: 7s }
  - { at: 16s, crash: n2, for: 500ms }
  - { at: 16s, isolate: n1, for: 10s }
expect:
  eventually: [{ progress: true, within: 24s, after: settle }]
variants:
  default: { protocol.env: { SYNC_INTERVAL: '"2m"' } }
  sync-always: { protocol.env: { SYNC_INTERVAL: always } }
