scenario: failover-backup
about: The primary's last messages are lost. Then one replica fails, and the others continue with all the data.
extends: ../replication-base.yaml
clients: { count: 3, rate: 15/s, workload: documents, keys: 10 }
run: { for: 2s, settle: 2s, seeds: 1..2 }
faults:
  - { at: 1500ms, crash: backup, for: forever }
  - { at: 1250ms, block: { from: primary, to: { all: replica } }, for: 250ms }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  backup-fails: {}
  primary-fails: { faults.0.crash: primary }
  n1-fails: { faults.0.crash: n1 }
  n2-fails: { faults.0.crash: n2 }
  n3-fails: { faults.0.crash: n3 }
