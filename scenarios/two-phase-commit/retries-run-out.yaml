# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://github.com/greenplum-db/gpdb/pull/9416
# That change raised the default from 2 retries to 10, which are 100 ms apart. The other times are ours.
# Greenplum's coordinator restarts itself when its retries run out, as in the variant restarted.
scenario: two-phase-commit-retries-run-out
about: A participant is down for longer than the coordinator retries its commit, so it stays in doubt until the coordinator restarts.
protocol: { use: two-phase-commit, cooperative: false, decisionTimeout: 100ms, decisionRetries: 2 }
clients: { count: 1, workload: bank, rate: 10/s, mix: { transfer: 1 } }
run: { for: 3s, settle: 3s, seeds: 1..20 }
faults:
  - { when: { send: Decision, to: participant2, nth: 3 }, crash: participant2, for: 700ms }
variants:
  two-retries:
    expect:
      always: [ac1-agreement, ac2-commit-validity, ac4-stability, prepared-is-durable]
      eventually: [ac5-termination]
      violated: [ac5-termination]
      sometimes: [decision-abandoned]
  restarted:
    faults.1: { at: 2900ms, restart: coordinator }
    expect.sometimes: [decision-abandoned]
  ten-retries: { protocol.decisionRetries: 10, expect.never: [decision-abandoned] }
