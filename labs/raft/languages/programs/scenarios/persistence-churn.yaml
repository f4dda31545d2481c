scenario: persistence-churn
about: Random crashes and partitions.
extends: ./base.yaml
clients: { count: 3, rate: 10/s, keys: 2 }
run: { for: 5s, settle: 2s, seeds: 1..2 }
faults: [{ at: 3s, crash: majority, for: 200ms }]
nemesis:
  - { crash: any, every: 1s, for: 100..800ms }
  - { isolate: leader, every: 1500ms, for: 300ms..1s }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
