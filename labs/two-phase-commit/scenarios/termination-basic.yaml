scenario: termination-basic
about: The coordinator fails after only some of its messages have arrived.
extends: ../base.yaml
protocol: { busyFor: 600ms }
run: { for: 1s, seeds: 1..8 }
faults:
  - { at: 0s, link: { from: coordinator1, to: all }, loss: 30%, jitter: 20ms }
  # The participants cannot help each other before the coordinator has failed.
  - { at: 0s, block: { from: all-members, to: all-members } }
  - { at: 300..600ms, crash: coordinator1, for: forever }
variants:
  coordinator-stays-down:
    expect.eventually: &only-termination [{ termination: true, within: 5s, after: settle }]
  participant-stays-down:
    nodes: 4
    faults.3: { at: 600ms, crash: any, for: forever }
    expect.eventually: *only-termination
  lasting-partition:
    nodes: 5
    faults.3: { at: 600ms, partition: halves, for: forever }
    expect.eventually: *only-termination
  nobody-knows:
    run.for: 20s
    faults:
      - { at: 0s, link: { from: all, to: coordinator1 }, loss: 15%, delay: 30ms }
      - { at: 300..500ms, block: { from: coordinator1, to: all } }
      - { at: 1s, crash: coordinator1 }
  # A request for a vote can follow the outcome, and the coordinator cannot repair what it erases.
  repeated-requests:
    run.for: 2s
    run.seeds: 1..16
    faults.0.duplicate: 80%
    faults.0.jitter: 100ms
    expect.eventually: *only-termination
