scenario: pysyncobj
protocol:
  speaks: sockets
  run: python3 server.py {name} n1 n2 n3
  env: { PYTHONPATH: /project/site }
  driver: ./driver.js
  ready: listening
  events: true
  survives: [partition, isolate, block, pause]
nodes: 3
clients: { workload: kv }
