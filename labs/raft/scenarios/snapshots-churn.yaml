scenario: snapshots-churn
about: Snapshots are lost, duplicated and delayed while servers crash.
extends: ../base.yaml
protocol: { snapshotAfter: 5 }
nodes: 3
clients: { count: 5, rate: 30/s, workload: counter }
run: { for: 6s, settle: 3s, seeds: 1..8 }
faults:
  - { at: 0s, link: { from: all, to: all }, loss: 5%, duplicate: 20%, jitter: 40ms }
nemesis:
  - { crash: any, every: 1s, for: 200..800ms, keep: majority }
  - { isolate: any, every: 1500ms, for: 200..800ms, keep: majority }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
explore:
  crashes: 1
  timers: 8
  retries: 6
  commands: [[{ increment: 1 }, { increment: 1 }], [{ increment: 1 }, { increment: 1 }], [{ increment: 1 }, { increment: 1 }]]
variants:
  # Some messages take seconds in this variant, also in the settle phase, so only safety is checked.
  frequent:
    protocol.snapshotAfter: 2
    clients.rate: 10/s
    network: { latency: { lognormal: { median: 3ms, p99: 1500ms } }, duplicate: 30%, loss: 10% }
    expect.eventually: []
    run: { for: 15s, seeds: 1..15 }
    nemesis:
      - { isolate: leader, every: 700ms, for: 300..900ms, max: 1 }
      - { when: { observe: restore }, chance: 30%, isolate: leader, for: 300..700ms, max: 1 }
      - { crash: any, every: 2s, for: 50..400ms, keep: majority }
  rare: {}
