scenario: election-isolation
about: The leader is cut off and replaced, and steps down when it returns.
extends: ./base.yaml
clients: 0
run: { for: 6s, settle: 2s, seeds: 1..1 }
faults:
  - { at: 1s, isolate: leader, for: 1500ms }
  - { at: 3s, partition: [[n1], [n2], [n3]], for: 1s }
  - { at: 5s, crash: leader, for: forever }
expect:
  always: [election-safety]
  eventually: [{ leader: one, within: 2s, after: settle }]
variants:
  leader-fails: {}
  n1-fails: { faults.2.crash: n1 }
  n2-fails: { faults.2.crash: n2 }
  n3-fails: { faults.2.crash: n3 }
