scenario: persistence-outage
about: All servers lose power at once, twice. One of them is cut off in between, and later fails.
extends: ./base.yaml
clients: { count: 3, rate: 5/s, ask: any }
run: { for: 4s, settle: 2s, seeds: 1..1 }
faults:
  - { at: 1500ms, isolate: n1, for: 1500ms }
  - { at: 3800ms, crash: n1, for: forever }
  - { at: 1s, crash: all, for: 200ms }
  - { at: 3s, crash: all, for: 200ms }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  n1-fails: { faults.0.isolate: n1, faults.1.crash: n1 }
  n2-fails: { faults.0.isolate: n2, faults.1.crash: n2 }
  n3-fails: { faults.0.isolate: n3, faults.1.crash: n3 }
