# Found by splitbrain hunt paxos --bug accept-unchecked, seed 2. It violates promise-kept:
# n1 voted for value-2 in ballot (2, n2) of instance 1, after it had promised ballot (3, n1).

#            n1  n2  n4
#   0.073 s  ●   │   │    n1 receives Promise from n1 (ballot (3, n1), accepted none)
#   0.080 s  │   ●◀──┤    n2 proposes value-2 in ballot (2, n2): the promises of n2, n4, n5 report no vote
#   0.089 s  ✖◀──┤   │    n1 votes for value-2 in ballot (2, n2): this breaks the rule, because its highest
#            │   │   │    promise was (3, n1)

scenario: paxos-hunt-shrunk
savedBy: 3.0.0
about: A shrunk run that violates promise-kept.
protocol: { start: 1us..4429us, timeout: 41661us, backoff: 2215us..22147us, learnTimeout: 44294us, use: paxos }
nodes: 5
network: { latency: 1..100ms }
run: { for: 100ms, settle: 0s, seeds: 2..2 }
expect:
  always:
    - promise-kept
  eventually: []
bug: accept-unchecked
clients: { count: 0 }
