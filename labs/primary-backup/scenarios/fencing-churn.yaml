scenario: fencing-churn
about: Pauses and partitions interrupt view changes and state transfers.
extends: ../replication-base.yaml
clients: { count: 4, rate: 10/s, keys: 2, ask: any }
run: { for: 12s, settle: 3s, seeds: 1..15 }
nemesis:
  - { pause: primary, every: 3s, for: 200ms..1s }
  - { isolate: any, every: 1500ms, for: 200ms..1s }
  - { block: { from: primary, to: backup }, every: 1s, for: 200ms..1s }
  - { block: { from: primary, to: view1 }, every: 2s, for: 200ms..1s }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
# Some messages take seconds in these variants, also in the settle phase, so only safety is checked.
variants:
  pauses: {}
  slow-messages:
    network: { latency: { lognormal: { median: 3ms, p99: 2500ms } }, duplicate: 50% }
    expect.eventually: []
    run.seeds: 1..15
    nemesis:
      - { block: { from: primary, to: view1 }, gap: 100..600ms, for: 350..700ms }
      - { block: { from: { any: 1 }, to: { any: 1 } }, every: 500ms, for: 200..800ms }
  interrupted-views:
    network: { latency: { lognormal: { median: 3ms, p99: 800ms } }, duplicate: 30% }
    expect.eventually: []
    run.seeds: 1..15
    nemesis:
      - { when: { observe: primary }, chance: 40%, block: { from: sender, to: backup }, for: 200..700ms }
      - { when: { observe: primary, delay: 60ms }, chance: 50%, partition: [[sender], [view1]], for: 350..900ms }
      - { partition: [[backup], [view1]], every: 1500ms, for: 350..700ms }
      - { partition: [[primary], [view1]], every: 1500ms, for: 350..900ms }
  primary-alone:
    expect.eventually: []
    network: { latency: { lognormal: { median: 3ms, p99: 300ms } }, duplicate: 30% }
    nemesis:
      - { partition: [[primary, view1], [all]], every: 1s, for: 400..900ms, max: 1 }
      - { isolate: any, every: 1500ms, for: 400ms..2s, max: 1 }
      - { when: { observe: backup }, chance: 50%, isolate: primary, for: 400..900ms, max: 1 }
