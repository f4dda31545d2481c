# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-when-sent
about: A candidate crashes just after its first vote request has left, so only one peer learns of the election.
protocol: raft
nodes: 5
clients: { count: 3, rate: 40/s }
run: { for: 4s, settle: 2s, seeds: 1..20 }
faults:
  - { when: { sent: RequestVote, where: { term: 1 } }, crash: sender, for: 1s }
expect:
  eventually: [{ progress: true, within: 1500ms, after: crash }]
  sometimes: [unsent-messages-lost]
