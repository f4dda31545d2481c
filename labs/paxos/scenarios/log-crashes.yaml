scenario: log-crashes
about: Servers crash, one by one and all at once, and rebuild their state machines.
extends: ../log-base.yaml
clients: { count: 3, rate: 10/s, ask: any, keys: 2 }
run: { for: 4s, settle: 3s, seeds: 1..6 }
faults: [{ at: 2s, crash: all, for: 100ms }]
nemesis: [{ crash: any, every: 500ms, for: 50..400ms, keep: majority }]
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
explore:
  crashes: 3
  tornWrites: true
  timers: 6
  retries: 4
  commands: [[{ write: 1 }, { read: x1 }], [{ write: 2 }], [{ write: 3 }]]
variants:
  three-servers: {}
  five-servers: { nodes: 5, run.seeds: 1..2 }
