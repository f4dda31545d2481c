scenario: decree-unreliable
about: Messages are lost, duplicated and reordered.
extends: ../synod-base.yaml
clients: { count: 4, rate: 20/s, ask: any }
run: { for: 5s, settle: 2s, seeds: 1..10 }
faults: [{ at: 0s, link: { from: all, to: all }, loss: 15%, duplicate: 30%, jitter: 30ms }]
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
