# yaml-language-server: $schema=../../schema/scenario.json
scenario: swim-crash-for-ever
about: A crashed member is probed within one or two periods, and the failure is gossiped on other probes.
protocol: swim
nodes: 16
network: { latency: 1..5ms }
run: { for: 8s, settle: 4s, seeds: 1..100 }
faults:
  - { at: 3s..5s, crash: any, for: forever }
expect:
  eventually:
    - { strong-completeness: true, within: 2500ms, after: crash }
    - { strong-completeness: true, within: 1s, after: settle }
    - { eventual-strong-accuracy: true, within: 1s, after: settle }
  sometimes: [declared-dead]
  never: [heard-of-own-death]
  metrics:
    detection-time.mean: { atMost: 500ms }
    detection-time.last: {}
    mistake-rate: { atMost: 0/s }
    # Two messages per member per period, plus indirect probes and reconnection attempts for the dead member.
    message-rate: { atMost: 13.5/s }
