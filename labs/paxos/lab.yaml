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
explore: { decree-contention: 400000, recovery-restarts: 150000, log-crashes: 150000 }
