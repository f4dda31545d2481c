# yaml-language-server: $schema=../../schema/scenario.json
scenario: rolling-upgrade
about: A rolling upgrade replaces the release on every server. Clients wait for one election at most, and no write is lost.
protocol: { use: raft, heartbeat: 50ms }
nodes: 5
clients: { count: 4, rate: 40/s }
run: { for: 10s, settle: 2s, seeds: 1..30 }
faults:
  - { at: 2s, deploy: all, set: { heartbeat: 25ms }, every: 1500ms, down: 400ms }
expect:
  eventually: [{ progress: true, within: 1s, after: settle }, { converged: true, within: 1s, after: settle }]
  sometimes: [release-installed, retry-answered]
  never: [release-rolled-back]
  metrics: { longest-outage: { atMost: 1500ms }, lost-writes: { atMost: 0 } }
