# Shrunk from leader-crash.yaml, raft-leader-crash, seed 1. It violates vote-durability:
# n2 sent its term 1 vote for n2 before persisting it (votedFor on disk: none), so it could vote again after a
# crash.

#            n1  n2
#   0.181 s  │   ●    n2 sends PreVote to n1 (term 1, lastLogIndex 0, lastLogTerm 0); its Election timer had
#            │   │    expired
#   0.184 s  ●◀──┤    n1 sends PreVoteReply to n2 (term 1, granted true); on PreVote (lastLogIndex 0,
#            │   │    lastLogTerm 0)
#   0.187 s  ├──▶✓    n2 votes for itself in term 1, becomes candidate in term 1, writes currentTerm = 1, and
#            │   │    sends RequestVote to n1 (term 1, lastLogIndex 0, lastLogTerm 0, transfer false); on
#            │   │    PreVoteReply (granted true)
#   0.188 s  │   ●    n2 sends RequestVote to n1 (term 1, lastLogIndex 0, lastLogTerm 0, transfer false)

scenario: raft-leader-crash-shrunk
savedBy: 3.0.0
about: A shrunk run that violates vote-durability.
protocol: { use: raft }
nodes: 2
clients: { count: 0 }
run: { for: 200ms, settle: 0s, seeds: 1..1 }
expect:
  always:
    - vote-durability
  eventually: []
bug: vote-not-persisted
