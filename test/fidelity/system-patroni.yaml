scenario: system-patroni
about: The outage of one writer, in the measured setups of docs/evidence/fidelity.md.
protocol: { system: patroni, stalls: false }
network: { latency: 100us..1ms }
clients: { count: 1, rate: 10/s, timeout: 2s, retry: { attempts: 5000, backoff: 50ms, longest: 50ms } }
run: { for: 45s, settle: 0, seeds: 1..10 }
expect: { always: [], eventually: [] }
variants:
  default-kill: { faults: [{ at: 1s..11s, kill: leader, for: forever }] }
  default-pause: { faults: [{ at: 1s..11s, pause: leader, for: forever }] }
  short-kill:
    protocol: &short { system: patroni, stalls: false, ttl: 20, loop_wait: 5, retry_timeout: 5 }
    run.for: 35s
    faults: [{ at: 1s..6s, kill: leader, for: forever }]
  short-pause: { protocol: *short, run.for: 35s, faults: [{ at: 1s..6s, pause: leader, for: forever }] }
  short-stop: { protocol: *short, run.for: 15s, faults: [{ at: 1s..6s, stop: leader, for: forever }] }
  short-postgres: { protocol: *short, run.for: 20s, faults: [{ at: 1s..6s, kill: leader, process: postgres }] }
  standby-kill: { protocol.synchronous_mode: true, run.for: 25s, faults: [{ at: 1s..11s, kill: follower, for: forever }] }
  standby-stop: { protocol.synchronous_mode: true, run.for: 25s, faults: [{ at: 1s..11s, stop: follower, for: forever }] }
