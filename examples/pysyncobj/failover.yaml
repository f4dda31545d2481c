extends: ./store.yaml
scenario: pysyncobj-failover
protocol: { survives: [kill] }
clients: { count: 3, rate: 5/s, timeout: 500ms }
faults: [{ at: 3s, kill: leader, for: 3s }]
run: { for: 7s, settle: 6s, seeds: 1..3 }
expect: { always: all }
