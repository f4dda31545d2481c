scenario: store
protocol:
  speaks: sockets
  run: python3 -B load.py journal
  fileSystem: ext4
  survives: [crash, disk]
nodes: 1
clients: { from: node, workload: g-set }
disk: { sync: 1ms }
run: { for: 500ms, settle: 1s, seed: 1 }
