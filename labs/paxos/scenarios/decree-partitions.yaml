scenario: decree-partitions
about: Four or five servers are partitioned again and again.
extends: ../synod-base.yaml
clients: { count: 4, rate: 10/s, ask: any }
network: { latency: 1..10ms }
run: { for: 4s, settle: 2s, seeds: 1..4 }
faults: [{ at: 0s, link: { from: all, to: all }, duplicate: 30% }]
nemesis: [{ partition: random, every: 200ms, for: 100..500ms, max: 1 }]
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
explore:
  crashes: 0
  timers: 2
  commands: [[{ propose: 0 }], [{ propose: 2 }], [{ propose: -1 }]]
variants:
  five-servers: { nodes: 5 }
  four-servers: { nodes: 4 }
