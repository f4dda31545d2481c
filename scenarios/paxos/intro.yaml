# yaml-language-server: $schema=../../schema/scenario.json
scenario: paxos-intro
about: A proposer asks for votes. If it crashes, the next proposer finds its value in the promises and adopts it.
protocol: { use: paxos, proposers: 2, start: 0 }
nodes: 3
# The second proposer starts a ballot only if it has not learned a value by then.
options: { n2: { start: 100ms } }
network: { latency: 4..6ms }
run: { for: 1s, settle: 1s, seeds: 1..20 }
