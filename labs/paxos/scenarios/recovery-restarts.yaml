scenario: recovery-restarts
about: Servers restart in the middle of ballots, while old messages are still in flight.
extends: ../synod-base.yaml
clients: { count: 8, rate: 50/s, ask: any, timeout: 30ms }
run: { for: 4s, settle: 2s, seeds: 1..4 }
faults: [{ at: 0s, link: { from: all, to: all }, loss: 10%, duplicate: 20%, jitter: 20ms }]
nemesis: [{ restart: n1, every: 5ms }]
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
explore:
  crashes: 3
  tornWrites: true
  timers: 2
  retries: 3
  commands: [[{ propose: 0 }], [{ propose: 2 }], [{ propose: -1 }]]
