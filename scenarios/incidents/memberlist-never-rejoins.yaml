# yaml-language-server: $schema=../../schema/scenario.json
# Source: https://github.com/hashicorp/memberlist/issues/222
scenario: memberlist-never-rejoins
about: After a 90 s network outage, every member has declared all others dead. Only a periodic rejoin reconnects them.
protocol: { use: swim, period: 1s, timeout: 500ms, suspicion: 4, localHealth: 7, reconnect: 1000000 }
nodes: 4
run: { for: 200s, settle: 120s, start: 0..1s, seeds: 1..10 }
faults:
  - { at: 10s, isolate: all, for: 90s }
variants:
  as-reported: { expect.violated: [eventual-strong-accuracy], expect.always: all }
  periodic-rejoin: { protocol.reconnect: 30 }
