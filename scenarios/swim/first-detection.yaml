# yaml-language-server: $schema=../../schema/scenario.json
scenario: swim-first-detection
about: With random probing, the first detection takes 1/(1-(1-1/(n-1))^(n-1)) periods on average, which barely depends on the group size.
# Das, Gupta & Motivala 2002, section 3.1. All periods start together and the crash occurs just before one begins, so
# the result is a whole number of 1 s periods. For other sizes, use --set nodes=32. Updates are gossiped more often than
# by default, because a member that misses them has to wait for its own random probe, which can take a long time.
protocol: { use: swim, period: 1s, timeout: 300ms, probing: random, suspicion: 0, rejoin: false, gossip: 8 }
nodes: 8
network: { latency: 1..5ms }
run: { for: 30s, settle: 5s, start: 0, seeds: 1..400 }
faults:
  - { at: 10s, crash: any, for: forever }
expect:
  eventually:
    - { strong-completeness: true, within: 4s, after: settle }
    - { eventual-strong-accuracy: true, within: 4s, after: settle }
  metrics:
    detection-time.mean: { atLeast: 1.42s, atMost: 1.61s }
    detection-time.last: {}
    message-rate: { atMost: 3/s }
