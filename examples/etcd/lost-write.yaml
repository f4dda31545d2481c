# A single etcd 3.5.2 server acknowledges a write before its log is synced (etcd issue 14370).
# This scenario was written with knowledge of that bug: the power fails just after a response.
scenario: etcd-lost-write
extends: ./etcd.yaml
clients: { count: 3, rate: 10/s, timeout: 500ms }
disk: { sync: 2ms..10ms }
run: { for: 4s, settle: 3s, seeds: 1..5 }
nemesis:
  - { when: { send: Reply, delay: 500us }, chance: 10%, crash: n1, for: 100ms, max: 1, between: [1s, end] }
expect: { eventually: [] }
variants:
  v3.5.2: { protocol.run: ./v3.5.2 }
  v3.7.5: { protocol.run: ./v3.7.5 }
