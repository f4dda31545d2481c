# yaml-language-server: $schema=../../schema/scenario.json
scenario: multi-paxos-leader-crash-with-holes
about: A leader crashes and leaves a gap in the log. Its successor completes the undecided slots and fills the gap with a no-op.
protocol: multi-paxos
nodes: 5
clients: { count: 6, workload: register, rate: 20/s, keys: 4 }
network: { latency: 2..6ms }
run: { for: 4s, settle: 1s, seeds: 1..200 }
faults:
  # Slot 11 reaches no other replica, but the later slots reach all of them.
  - { when: { send: Accept, from: leader, nth: 41 }, message: drop }
  - { when: { send: Accept, from: leader, nth: 42 }, message: drop }
  - { when: { send: Accept, from: leader, nth: 43 }, message: drop }
  - { when: { send: Accept, from: leader, nth: 44 }, message: drop }
  - { when: { send: Accept, from: leader, nth: 52, delay: 10ms }, crash: leader, for: 2s }
variants:
  correct:
    expect.eventually:
      - { progress: true, within: 1s, after: crash }
      - { progress: true, within: 1s, after: settle }
    expect.sometimes: [hole-filled, value-adopted, learned-past-hole]
    expect.metrics: { recovery-time.p99: { atMost: 1s }, lost-writes: { atMost: 0 } }
  leaves-holes-open:
    bug: leaves-holes-open
    expect.violated: [progress]
    # The bug also violates the assertion holes-filled, so 'all' would fail.
    expect.always: [agreement, linearizable]
  executes-past-holes:
    bug: executes-past-holes
    expect.eventually: []
    expect.violated: [no-holes-applied]
  own-value-always:
    bug: own-value-always
    expect.eventually: []
    expect.violated: [agreement]
