# yaml-language-server: $schema=../../schema/scenario.json
scenario: phi-accrual-threshold
about: With a mean of 1000 ms, a deviation of 100 ms and a threshold of 8, a node is suspected after 1561.2 ms of silence.
# Hayashibara et al. 2004. The node crashes right after a heartbeat, with an offset equal to the network latency.
protocol: { use: phi-accrual, period: 1s, threshold: 8, minDeviation: 100ms, acceptablePause: 0 }
nodes: 2
network: { latency: 1ms }
run: { for: 35s, settle: 5s, start: 0, seeds: 1..2 }
faults:
  - { at: 30001ms, crash: n1, for: forever }
expect:
  metrics:
    detection-time: { atLeast: 1561.1ms, atMost: 1561.3ms }
