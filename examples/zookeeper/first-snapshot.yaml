# ZooKeeper syncs its log, but not its first snapshot. If a power failure loses that file, the server refuses to start.
scenario: zookeeper-first-snapshot
protocol: { system: zookeeper }
clients: { count: 1, rate: 1/s }
run: { for: 4s, settle: 2s, seeds: 1..5 }
variants:
  early: { faults: [{ at: 2s, crash: all, for: 100ms }] }
  # By this time, Linux has written the file in the background.
  late: { run.for: 42s, faults: [{ at: 40s, crash: all, for: 100ms }] }
