# yaml-language-server: $schema=../../schema/scenario.json
scenario: three-phase-commit-two-coordinators
about: One of two coordinators crashes and leaves participants in doubt. They decide without it, so the other coordinator is barely affected.
protocol: three-phase-commit
nodes: { coordinator: 2, participant: 3 }
clients: { count: 4, workload: bank, rate: 10/s, mix: { transfer: 1, read: 1 } }
network: { latency: 2..10ms }
run: { for: 7s, settle: 1s, seeds: 1..100 }
faults:
  - { when: { observe: 'transaction:decided', node: coordinator1, nth: 20 }, crash: coordinator1, for: 4s }
expect:
  eventually:
    - { progress: true, within: 1s, after: settle }
  sometimes: [decided-without-coordinator]
  never: [participant-blocked]
  metrics:
    blocked-time.max: { atMost: 1300ms }
    lock-hold-time.max: { atMost: 1500ms }
    lost-writes: { atMost: 0 }
