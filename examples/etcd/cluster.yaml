# Three etcd servers with crashes, a partition and torn writes. Frequent snapshots exercise recovery.
scenario: etcd-cluster
extends: ./etcd.yaml
protocol:
  run: >-
    ./v3.7.5 --name={name} --data-dir=data --snapshot-count=20 --snapshot-catchup-entries=5
    --listen-peer-urls=http://{ip}:2380 --initial-advertise-peer-urls=http://{name}:2380
    --initial-cluster=n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380
nodes: 3
clients: { count: 3, rate: 4/s, timeout: 1s }
disk: { sync: 1ms..8ms }
run: { for: 12s, settle: 6s, seeds: 1..10 }
faults:
  - { at: 3s, crash: leader, for: 2s, torn: true }
  - { at: 7s, isolate: leader, for: 3s }
  - { at: 11s, crash: all, for: 500ms, torn: true }
expect:
  eventually: [{ progress: true, within: 5s, after: settle }]
