scenario: decree-contention
about: Heavy message loss leaves acceptors with different accepted values.
extends: ../synod-base.yaml
clients: { count: 6, rate: 20/s, ask: any }
disk: { sync: 0 }
run: { for: 10s, settle: 3s, seeds: 1..4 }
faults: [{ at: 0s, link: { from: all, to: all }, loss: 40% }]
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
explore:
  crashes: 0
  timers: 2
  commands: [[{ propose: 0 }], [{ propose: 2 }], [{ propose: -1 }]]
variants:
  distinct-values: {}
  equal-values:
    run.seeds: 5..6
    explore: { crashes: 0, timers: 3, commands: [[{ propose: 1 }], [{ propose: 0 }], [{ propose: 1 }], [{ propose: 0 }]] }
