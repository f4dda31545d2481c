# yaml-language-server: $schema=../../schema/scenario.json
scenario: pbft-replayed-messages
about: Messages are duplicated, delayed and reordered. Each sender counts once, and each request takes effect once.
protocol: { use: pbft, checkpoint: 8 }
clients: { count: 3, workload: log, rate: 20/s, timeout: 200ms }
network: { latency: 2..60ms, duplicate: 30%, loss: 2% }
run: { for: 4s, settle: 1s, seeds: 1..100, timeScale: 1x }
faults:
  - { at: 1s, crash: primary, for: 1s }
expect:
  eventually: [{ progress: true, within: 1s, after: settle }]
  sometimes: [state-transferred]
