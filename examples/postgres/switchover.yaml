scenario: switchover
about: An operator hands the primary role to the replica while clients write.
protocol: { system: patroni, synchronous_mode: true, synchronous_mode_strict: true }
faults:
  - { at: 2s, exec: leader, run: patronictl -c /var/lib/postgresql/patroni.yml switchover --force }
run: { for: 20s, settle: 5s, seeds: 1..3 }
expect: { metrics: { leader-changes: { atLeast: 1 }, recovery-time.max: { atMost: 15s } } }
