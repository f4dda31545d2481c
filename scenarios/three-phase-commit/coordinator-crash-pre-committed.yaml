# yaml-language-server: $schema=../../schema/scenario.json
scenario: three-phase-commit-coordinator-crash-pre-committed
about: The coordinator crashes after one participant has pre-committed. That participant leads the others to commit.
protocol: three-phase-commit
nodes: 3
clients: { count: 2, workload: bank, rate: 10/s, mix: { transfer: 1, read: 1 } }
network: { latency: 2..10ms }
run: { for: 5s, settle: 1s, seeds: 1..100 }
faults:
  - { when: { send: PreCommit, to: participant2, nth: 10 }, crash: sender, for: 3s }
expect:
  eventually:
    - { ac5-termination: true, within: 1s, after: crash }
    - { progress: true, within: 1s, after: settle }
  sometimes: [terminated-by-commit, decided-without-coordinator]
  never: [participant-blocked]
  metrics:
    blocked-time.max: { atMost: 1300ms }
    lost-writes: { atMost: 0 }
