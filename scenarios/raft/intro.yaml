# yaml-language-server: $schema=../../schema/scenario.json
scenario: raft-intro
about: A leader replicates a few entries. If it crashes, a follower times out and wins an election.
protocol: { use: raft, textbook: true }
nodes: 5
# n1 times out before the others, so it is the first leader in every seed.
options: { n1: { electionTimeout: 110..130ms } }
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
