scenario: election-quiet
about: Without faults, one leader is elected and stays leader.
extends: ../base.yaml
nodes: 3
clients: 0
run: { for: 2s, settle: 3s, seeds: 1..5 }
expect:
  always: [election-safety, one-vote-per-term, elected-by-majority, stable-leader]
  eventually: [{ leader: one, within: 2s, after: settle }]
