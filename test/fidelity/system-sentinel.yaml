scenario: system-sentinel
about: The time until a replica is promoted, in the measured setup of docs/evidence/fidelity.md.
protocol: { system: redis-sentinel, down-after-milliseconds: 1000, failover-timeout: 3000, repl-diskless-sync-delay: 0, stalls: false }
network: { latency: 100us..1ms }
clients: { count: 1 }
run: { for: 10s, settle: 0, seeds: 1..10 }
faults: [{ at: 2s..3s, kill: leader, for: forever }]
expect: { always: [], eventually: [] }
