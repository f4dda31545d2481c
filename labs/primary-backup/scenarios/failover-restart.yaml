scenario: failover-restart
about: Replicas restart too quickly for a timeout to notice.
extends: ../replication-base.yaml
clients: { count: 3, rate: 15/s, keys: 10 }
run: { for: 6s, settle: 2s, seeds: 1..5 }
faults:
  - { at: 1500ms, restart: primary }
  - { at: 3500ms, restart: backup }
  - { at: 5500ms, crash: primary, for: forever }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  reliable: {}
  reordered: { network: { latency: 1..30ms, duplicate: 30% }, clients.timeout: 200ms }
