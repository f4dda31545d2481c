scenario: system-etcd
about: The outage of one writer, in the measured setup of docs/evidence/fidelity.md.
protocol: { system: etcd, heartbeat-interval: 500, election-timeout: 2500, pre-vote: true, stalls: false }
network: { latency: 100us..1ms }
clients: { count: 1, rate: 10/s, mix: { write: 1 }, timeout: 500ms, retry: { attempts: 5000, backoff: 50ms, longest: 50ms } }
run: { for: 12s, settle: 0, seeds: 1..20 }
expect: { always: [], eventually: [] }
variants:
  kill: { faults: [{ at: 1s..3500ms, kill: leader, for: forever }] }
  pause: { faults: [{ at: 1s..3500ms, pause: leader, for: forever }] }
