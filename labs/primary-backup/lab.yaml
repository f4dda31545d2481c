lab: primary-backup
about: Implement a heartbeat failure detector, then primary-backup replication with failover and fencing.
languages:
  javascript: { submit: [detector.mjs, replication.mjs] }
  typescript: { submit: [detector.mts, replication.mts] }
stages:
  detector: { detector-crash: 5, detector-recovery: 10, detector-jitter: 5 }
  failover: { failover-backup: 5, failover-twice: 15, failover-restart: 10, failover-unreliable: 10 }
  fencing: { fencing-isolation: 15, fencing-suspicion: 10, fencing-churn: 15 }
required: [detector-crash, failover-backup, fencing-isolation]
search:
  fencing-suspicion: { partition: 4500000 }
