scenario: persistence-votes
about: Servers restart just after they vote.
extends: ../base.yaml
clients: 0
run: { for: 10s, settle: 3s, seeds: 1..5 }
faults:
  - { at: 0s, link: { from: all, to: all }, jitter: 100ms }
nemesis:
  - { when: { send: RequestVoteReply, delay: 1ms }, chance: 50%, restart: sender }
  - { crash: leader, every: 500ms, for: 100..300ms }
expect:
  always: [election-safety, one-vote-per-term, elected-by-majority]
  eventually: [{ leader: one, within: 2s, after: settle }]
explore: { crashes: 9, tornWrites: true, timers: 4 }
variants:
  three-servers: { nodes: 3 }
  five-servers: {}
