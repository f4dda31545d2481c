# yaml-language-server: $schema=../../schema/scenario.json
scenario: heartbeat-lossy-network
about: Under permanent message loss, false positives never stop, so the scenario measures their rate and duration.
nodes: 5
network: { latency: 1..5ms, loss: 2% }
run: { for: 60s, settle: 20s, seeds: 1..40 }
protocol: { use: heartbeat, period: 100ms }
variants:
  # A shift that tolerates one lost heartbeat adds one period of detection time and makes false positives 50 times
  # rarer.
  one-chance: { protocol.shift: 50ms, expect.metrics.mistake-rate.atLeast: 0.15/s }
  two-chances: { protocol.shift: 150ms, expect.metrics.mistake-rate.atMost: 0.02/s }
faults:
  - { at: 30s, crash: any, for: forever }
expect:
  always: []
  sometimes: [trusted-again, message-lost]
  metrics:
    # Detection takes at least the shift, and at most one period more.
    detection-time: { atLeast: 50ms, atMost: 250ms }
    mistake-rate: {}
    # A false positive ends when the next heartbeat arrives.
    mistake-duration.mean: { atMost: 110ms }
