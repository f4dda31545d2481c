# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://github.com/patroni/patroni/issues/850
# The thread asks for this rule; it does not report an outage. The mode and the times are ours.
scenario: primary-backup-priorities
about: The backup in the primary's data centre takes over if it is as up to date as the remote one, which has a lower priority.
protocol: { use: primary-backup, mode: semi-synchronous }
options: { n2: { priority: 50 } }
clients: { count: 2, rate: 10/s, mix: { write: 1 } }
run: { for: 3s, settle: 2s, seeds: 1..20 }
faults:
  - { at: 2s, crash: n1, for: 1s }
variants:
  both-current: { expect.sometimes: [primary-replaced] }
  preferred-behind:
    faults.1: { at: 1s, block: { from: n1, to: n3 }, for: 1500ms }
    expect.sometimes: [primary-replaced]
