scenario: etcd-hunt
about: The fixed part of the scenarios that `hunt` generates.
protocol: { run: [./kv37], speaks: maelstrom }
clients: { workload: lin-kv }
