scenario: detector-crash
about: Two nodes crash for good, one at the start and one later.
extends: ../detector-base.yaml
run: { for: 3s, settle: 3s, seeds: 1..3 }
faults:
  - { at: 0s, crash: n1, for: forever }
  - { at: 1s..2990ms, crash: any, for: forever }
expect:
  eventually:
    - { strong-completeness: true, within: 1s, after: settle }
    - { eventual-strong-accuracy: true, within: 1s, after: settle }
variants:
  n1-fails: { faults.0.crash: n1 }
  n2-fails: { faults.0.crash: n2 }
  n3-fails: { faults.0.crash: n3 }
  n4-fails: { faults.0.crash: n4 }
