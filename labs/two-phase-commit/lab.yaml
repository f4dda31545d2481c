lab: two-phase-commit
about: Implement two-phase commit, with recovery and cooperative termination.
languages:
  javascript: { submit: [commit.mjs] }
  typescript: { submit: [commit.mts] }
stages:
  voting: { voting-basic: 10, voting-unreliable: 15, voting-partitions: 10 }
  recovery: { recovery-outage: 10, recovery-coordinator: 15, recovery-participants: 15 }
  termination: { termination-basic: 10, termination-restarts: 5, termination-races: 10 }
required: [voting-basic, recovery-outage, termination-basic]
search:
  termination-races: { reorder: 900000, omit: [late-requests] }
