# A follower that is catching up adopts the new epoch, and loses its leader before it has applied the missing writes.
# ZooKeeper 3.8.0 then elects it for its epoch, and it makes the other server truncate those writes.
scenario: zookeeper-interrupted-sync
protocol: { system: zookeeper, tickTime: 300 }
run: { for: 12s, settle: 3s, seeds: 1..5 }
variants:
  interrupted:
    faults:
      - &behind { at: 1s, kill: zookeeper1, for: 4s }
      - &ahead { at: 3s, kill: zookeeper2, for: 5s }
      - { when: { observe: leader }, isolate: sender, for: forever }
  completed:
    faults: [*behind, *ahead, { when: { observe: leader, delay: 500ms }, isolate: sender, for: forever }]
