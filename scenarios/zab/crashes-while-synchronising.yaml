# yaml-language-server: $schema=../../schema/scenario.json
scenario: zab-crashes-while-synchronising
about: Servers with slow disks crash during discovery and synchronisation. Everything that they acknowledged must survive.
protocol: { use: zab, initLimit: 600ms }
nodes: 5
clients: { count: 4, workload: register, rate: 40/s, keys: 4 }
network: { latency: 2..10ms }
disk: { sync: 5..20ms }
run: { for: 6s, settle: 2s, seeds: 1..200 }
faults:
  - { at: 1s, crash: leader, for: 500ms }
  - { at: 2s, crash: leader, for: 500ms }
  - { at: 3s, crash: leader, for: 500ms }
  - { at: 4s, crash: leader, for: 500ms }
nemesis:
  - { when: { write: acceptedEpoch }, chance: 10%, crash: sender, for: 20..200ms, keep: majority }
  - { when: { write: currentEpoch }, chance: 40%, crash: sender, torn: true, for: 20..200ms, keep: majority }
expect:
  eventually:
    - { progress: true, within: 2s, after: settle }
    - { converged: true, within: 2s, after: settle }
  sometimes: [torn-write]
  metrics:
    lost-writes: { atMost: 0 }
