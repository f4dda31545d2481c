# yaml-language-server: $schema=../../schema/scenario.json
scenario: heartbeat-intro
about: Three nodes exchange heartbeats. If one crashes, the others suspect it after 250 ms of silence.
protocol: { use: heartbeat, period: 100ms, timeout: 250ms }
nodes: 3
network: { latency: 4..6ms }
run: { for: 2s, settle: 1s, seeds: 1..20 }
