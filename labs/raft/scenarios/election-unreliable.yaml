scenario: election-unreliable
about: Votes are lost, duplicated and delayed while leaders are cut off.
extends: ../base.yaml
clients: 0
run: { for: 10s, settle: 3s, seeds: 1..20 }
faults:
  - { at: 0s, link: { from: all, to: all }, loss: 10%, duplicate: 30%, jitter: 100ms }
nemesis:
  - { isolate: leader, every: 500ms, for: 300ms..1s }
  - { link: { from: { any: 1 }, to: all }, delay: 100..500ms, every: 500ms, for: 500ms }
expect:
  always: [election-safety, one-vote-per-term, elected-by-majority]
  eventually: [{ leader: one, within: 2s, after: settle }]
explore: { crashes: 0, timers: 3 }
