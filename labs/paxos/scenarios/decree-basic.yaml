scenario: decree-basic
about: Clients compete for each instance. One server is cut off for a while, and later fails.
extends: ../synod-base.yaml
clients: { count: 3, rate: 10/s, ask: any }
run: { for: 4s, settle: 2s, seeds: 1..3 }
faults:
  - { at: 500ms, isolate: n1, for: 2500ms }
  - { at: 3500ms, crash: n1, for: forever }
expect:
  eventually: [{ progress: true, within: 2s, after: settle }]
variants:
  n1-fails: { faults.0.isolate: n1, faults.1.crash: n1 }
  n2-fails: { faults.0.isolate: n2, faults.1.crash: n2 }
  n3-fails: { faults.0.isolate: n3, faults.1.crash: n3 }
