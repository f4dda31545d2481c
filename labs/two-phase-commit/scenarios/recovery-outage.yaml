scenario: recovery-outage
about: All servers lose power at once, again and again.
extends: ../base.yaml
run: { seeds: 1..10 }
faults: [{ at: 0s, link: { from: all, to: all }, duplicate: 30%, jitter: 20ms }]
nemesis: [{ crash: all-servers, gap: 100..300ms, for: 1..50ms }]
