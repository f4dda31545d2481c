# yaml-language-server: $schema=../../schema/scenario.json
scenario: three-phase-commit-coordinator-gone-for-ever
about: The coordinator never restarts, but every participant decides within a second. No new transactions can run, but no locks stay held.
protocol: three-phase-commit
nodes: 3
clients: { count: 2, workload: bank, rate: 10/s, mix: { transfer: 1, read: 1 } }
network: { latency: 2..10ms }
run: { for: 8s, settle: 2s, seeds: 1..100 }
faults:
  - { when: { observe: 'transaction:decided', node: coordinator1, nth: 20 }, crash: coordinator1, for: forever }
expect:
  eventually: [{ ac5-termination: true, within: 1s, after: crash }]
  sometimes: [terminated-by-commit]
  never: [participant-blocked]
  metrics: { blocked-time.max: { atMost: 1300ms } }
