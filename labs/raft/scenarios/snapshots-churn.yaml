scenario: snapshots-churn
about: Snapshots are lost, duplicated and delayed while servers crash.
extends: ../base.yaml
protocol: { snapshotAfter: 5 }
nodes: 3
clients: { count: 5, rate: 30/s, workload: counter }
run: { for: 6s, settle: 3s, seeds: 1..5 }
faults:
  - { at: 0s, link: { from: all, to: all }, loss: 5%, duplicate: 20%, jitter: 40ms }
nemesis:
  - { crash: any, every: 1s, for: 200..800ms, keep: majority }
  - { isolate: any, every: 1500ms, for: 200..800ms, keep: majority }
expect:
  # A search may end while a leader is cut off with a long log, so bounded-storage is left out.
  always: [election-safety, one-vote-per-term, elected-by-majority, state-machine-safety, log-safety, linearizable, exactly-once]
  eventually: [{ progress: true, within: 2s, after: settle }]
explore: { crashes: 8, tornWrites: true }
variants:
  # Some messages take seconds in this variant, also in the settle phase, so only safety is checked.
  frequent:
    protocol.snapshotAfter: 2
    clients.rate: 10/s
    network: { latency: { lognormal: { median: 3ms, p99: 1500ms } }, duplicate: 30%, loss: 10% }
    expect.eventually: []
    run: { for: 15s, settle: 3s, seeds: 1..4 }
    nemesis:
      - { isolate: leader, every: 700ms, for: 300..900ms, max: 1 }
      - { when: { observe: restore }, chance: 30%, isolate: leader, for: 300..700ms, max: 1 }
      - { crash: any, every: 2s, for: 50..400ms, keep: majority }
  rare: {}
  five-servers: { nodes: 5, protocol.snapshotAfter: 3, run.seeds: 1..2 }
