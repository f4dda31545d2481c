scenario: replication-basic
about: Commands commit although one server is down.
extends: ./base.yaml
clients: { count: 3, rate: 10/s }
run: { for: 2s, settle: 2s, seeds: 1..2 }
faults: [{ at: 1s, crash: follower, for: forever }]
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
