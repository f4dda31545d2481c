scenario: replace-member
about: etcd3 loses its disk, and an operator replaces it with a new member of the same name.
protocol: { system: etcd }
faults:
  - { at: 1s, restore: etcd3, for: 14s }
  - at: 8s
    exec: etcd1
    run: |
      etcdctl member remove $(etcdctl member list | grep etcd3 | cut -d, -f1)
      etcdctl member add etcd3 --peer-urls=http://etcd3:2380
  - { at: 12s, deploy: etcd3, set: { initial-cluster-state: existing } }
  # Only a working new member can now form a majority with etcd2.
  - { at: 18s, kill: etcd1, for: forever }
run: { for: 22s, settle: 5s, seeds: 1..3 }
expect: { always: all }
