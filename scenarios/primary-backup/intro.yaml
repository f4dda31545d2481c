# yaml-language-server: $schema=../../schema/scenario.json
scenario: primary-backup-intro
about: A primary replicates a few updates. If it crashes, the view service promotes a backup.
protocol: primary-backup
nodes: 3
network: { latency: 4..6ms }
run: { for: 2s, settle: 1s, seeds: 1..20 }
steps:
  - play 400ms
  - request c1 n1 write x = 1
  - play 100ms
  - request c1 n1 write x = 2
  - play 100ms
  - request c1 n1 write x = 3
  - play 100ms
  - request c1 n1 write x = 4
