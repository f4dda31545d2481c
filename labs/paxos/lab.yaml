lab: paxos
about: Implement single-decree Paxos, and then a replicated log.
languages:
  javascript: { submit: [synod.mjs, log.mjs] }
  typescript: { submit: [synod.mts, log.mts] }
stages:
  single-decree: { decree-basic: 5, decree-unreliable: 10, decree-contention: 10, decree-partitions: 10 }
  recovery: { recovery-outage: 10, recovery-restarts: 15 }
  log: { log-basic: 10, log-unreliable: 15, log-crashes: 15 }
required: [decree-basic, recovery-outage, log-basic]
search:
  decree-contention: { reorder: 600000, partition: 100000 }
  decree-partitions: { reorder: 200000, partition: 100000 }
  recovery-restarts: { reorder: 450000, partition: 50000 }
  log-crashes: { reorder: 100000, partition: 1400000 }
