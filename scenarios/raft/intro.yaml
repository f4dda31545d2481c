# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-intro
about: A leader replicates a few entries. If it crashes, a follower times out and wins an election.
protocol: { use: raft, textbook: true, electionTimeout: 210..300ms }
nodes: 5
# n1 and then n2 time out before the others, so their elections have no rival in any seed.
options:
  n1: { electionTimeout: 150..160ms }
  n2: { electionTimeout: 180..190ms }
network: { latency: 4..6ms }
run: { for: 2s, settle: 1s, seeds: 1..20 }
steps:
  - play 400ms
  - request c1 n1 write x = 1
  - play 100ms
  - request c1 n1 write x = 2
  - play 100ms
  - request c1 n1 write x = 3
  - play 100ms
  - request c1 n1 write x = 4
