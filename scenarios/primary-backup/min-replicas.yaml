# yaml-language-server: $schema=../../schema/scenario.json
# Source: min-replicas-to-write in https://redis.io/docs/latest/develop/reference/errors/common/noreplicas/
scenario: primary-backup-min-replicas
about: An isolated asynchronous primary keeps accepting writes, which are then lost. A minimum of replicas limits the loss.
protocol: { use: primary-backup, mode: asynchronous }
clients: { count: 2, rate: 20/s, mix: { write: 1 } }
run: { for: 3s, settle: 1s, seeds: 1..20 }
faults:
  - { at: 500ms..600ms, partition: [[n1, c1], [n2, n3, view1, c2]], for: 2s }
variants:
  unlimited:
    expect.metrics: { lost-writes: { atLeast: 20 } }
  one-replica:
    protocol.minReplicas: 1
    expect: { sometimes: [too-few-in-sync], metrics: { lost-writes: { atMost: 5 } } }
