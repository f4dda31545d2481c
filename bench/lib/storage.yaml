scenario: storage
protocol: { main: ./storage.js, fileSystem: ext4, env: { ROUNDS: 0 } }
nodes: 1
run: { for: 1s, settle: 100ms, seeds: 1 }
