scenario: async-program
protocol: { main: ./store.js }
nodes: 1
clients: { count: 1, rate: 20/s, workload: register, mix: { read: 1, write: 1 } }
faults: [{ at: 500ms..1s, crash: n1, for: 300ms }]
run: { for: 2s }
