scenario: election-isolation
about: The leader is cut off and replaced, and steps down when it returns.
extends: ../base.yaml
nodes: 3
clients: 0
run: { for: 8s, settle: 3s, seeds: 1..4 }
faults:
  - { at: 1s, isolate: leader, for: 1500ms }
  - { at: 3s, partition: [[n1], [n2], [n3]], for: 1s }
  - { at: 5s, isolate: leader, for: 1s }
  - { at: 7s, crash: leader, for: forever }
expect:
  always: [election-safety, one-vote-per-term, elected-by-majority]
  eventually: [{ leader: one, within: 2s, after: settle }]
variants:
  leader-fails: {}
  n1-fails: { faults.3.crash: n1 }
  n2-fails: { faults.3.crash: n2 }
  n3-fails: { faults.3.crash: n3 }
