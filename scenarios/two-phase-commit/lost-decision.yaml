# yaml-language-server: $schema=../../schema/scenario.json
scenario: two-phase-commit-lost-decision
about: A lost commit decision is resent until it is acknowledged. Aborts are not acknowledged, so a participant has to ask for a lost one.
protocol: { use: two-phase-commit, voteYes: 85% }
nodes: 3
clients: { count: 2, workload: bank, rate: 10/s, mix: { transfer: 1, read: 1 } }
network: { latency: 2..10ms }
run: { for: 4s, settle: 2s, seeds: 1..100 }
faults:
  - { when: { send: Decision, to: participant2, nth: 5 }, message: drop }
  - { when: { send: Decision, to: participant2, nth: 10 }, message: drop }
  - { when: { send: Decision, to: participant1, nth: 13 }, message: drop }
  - { when: { send: Decision, to: participant3, nth: 15 }, message: drop }
expect:
  sometimes: [decision-resent, resolved-by-peer]
  metrics:
    blocked-time.max: { atMost: 1300ms }
    lost-writes: { atMost: 0 }
