about: A cluster of three etcd servers.
programs:
  etcd:
    version: --version
    install: Install your distribution's package, as with 'apt install etcd-server'.
config:
  - path: /var/lib/etcd/etcd.conf.yml
    format: yaml
    recognisedBy: '\b(name|data-dir|heartbeat-interval|election-timeout|pre-vote|snapshot-count|[a-z-]+-urls|initial-cluster)"?:'
    settings:
      heartbeat-interval: { default: 100, about: The milliseconds between the leader's heartbeats. }
      election-timeout:
        default: 1000
        delaysRecovery: 6ms
        about: The milliseconds without a heartbeat after which a follower may stand for election.
      pre-vote: { default: true, about: 'Whether a candidate first asks if it could win. Before version 3.5, the default is false.' }
      snapshot-count: { default: 100000, about: The number of entries between snapshots. The default depends on the version. }
      unsafe-no-fsync: { default: false, about: Whether etcd skips its syncs. }
    flags:
      booleans:
        [pre-vote, unsafe-no-fsync, debug, strict-reconfig-check, initial-election-tick-advance, 'enable-*', '*-enable-*',
         'socket-reuse-*', '*-corrupt-check', '*-enabled', '*-verification', '*-mlock', '*-shared-buffer', '*-on-defrag']
      durations: ['grpc-keepalive-*', '*-check-time', '*-notify-interval', '*-sleep-interval', '*-batch-interval', '*-duration', '*-ready-timeout']
      texts: [name, '*-token', 'auto-compaction-*', '*-name', '*-instance-id', '*-v2v3', '*-dir', cors, host-whitelist, metrics]
    includes: [config-file]
    removes:
      [wal-dir, '*-transport-security', '*-file', '*auto-tls', '*cert-auth', 'discovery*', 'proxy*', 'listen-*', 'log*',
       force-new-cluster]
    omits: [initial-cluster-state]
    overrides:
      name: '{name}'
      data-dir: /var/lib/etcd/data
      listen-client-urls: http://0.0.0.0:2379
      listen-peer-urls: http://0.0.0.0:2380
      advertise-client-urls: http://{name}:2379
      initial-advertise-peer-urls: http://{name}:2380
      initial-cluster: { each: etcd, value: '{name}=http://{name}:2380' }
      enable-grpc-gateway: true
roles:
  etcd:
    nodes: 3
    run: etcd --config-file=/var/lib/etcd/etcd.conf.yml
    driver: ./driver.ts
    ready: ready to serve client requests
    logs:
      - match: 'became (?<role>leader|follower|candidate) at term (?<epoch>\d+)'
workloads: [lin-kv, g-set]
recovery: 4s
guarantees:
  - when: { unsafe-no-fsync: [false] }
    checks: [linearizable, nothing-lost, election-safety]
    about: Operations on keys are durable and strictly serializable.
    source: etcd documentation, "etcd API guarantees"
  - checks: []
    about: Without syncs, a power failure may lose acknowledged writes and votes.
    source: etcd documentation, "etcd API guarantees"
defaults:
  clients: { count: 3, workload: lin-kv, rate: 4/s, timeout: 1s }
  network: { latency: 200us..1ms }
  disk: { sync: 200us..2ms }
  # Servers that start in the same instant tick in step, and split their votes more often than real ones.
  run: { seeds: 1..10, start: 0..500ms }
