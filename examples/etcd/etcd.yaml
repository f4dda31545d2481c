# One etcd server without faults. `hunt` and the other scenarios start from this one.
scenario: etcd
protocol:
  speaks: sockets
  run: ./v3.7.5
  driver: ./driver.ts
  env: { ETCD_UNSUPPORTED_ARCH: wasm }
  # etcd does not sync the directory in which it creates its first log file, which POSIX would require.
  fileSystem: ext4
  logs:
    - match: 'became (?<role>leader|follower|candidate) at term (?<epoch>\d+)'
nodes: 1
clients: { workload: lin-kv }
