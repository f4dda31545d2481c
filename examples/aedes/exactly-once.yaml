scenario: aedes-exactly-once
about: Five QoS 2 messages are published at once. A subscriber must receive each exactly once.
protocol:
  main: { broker: ./broker.js, client: ./client.js }
  env: { BROKER_URL: 'mqtt://broker' }
network: { latency: 1..5ms }
run: { for: 6s, settle: 0, seeds: 1..10 }
variants:
  persistent-session:
    protocol.env.SESSION: persistent
  clean-session:
    protocol.env.SESSION: clean
