scenario: persistence-outage
about: All servers lose power at once.
extends: ./base.yaml
clients: { count: 3, rate: 15/s }
run: { for: 2s, settle: 2s, seeds: 1..2 }
faults: [{ at: 1500ms, crash: all, for: 200ms }]
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
