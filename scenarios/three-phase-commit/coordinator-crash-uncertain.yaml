# yaml-language-server: $schema=../../schema/scenario.json
scenario: three-phase-commit-coordinator-crash-uncertain
about: The coordinator crashes after a unanimous vote, before sending PreCommit. No site can have committed, so the participants abort.
protocol: three-phase-commit
nodes: 3
clients: { count: 2, workload: bank, rate: 10/s, mix: { transfer: 1, read: 1 } }
network: { latency: 2..10ms }
run: { for: 5s, settle: 1s, seeds: 1..100 }
faults:
  - { when: { send: PreCommit, to: participant1, nth: 10 }, crash: sender, for: 3s }
expect:
  eventually:
    - { ac5-termination: true, within: 1s, after: crash }
    - { progress: true, within: 1s, after: settle }
  sometimes: [terminated-by-abort, decided-without-coordinator]
  never: [participant-blocked]
  metrics:
    blocked-time.max: { atMost: 1s }
    lost-writes: { atMost: 0 }
