scenario: voting-unreliable
about: Messages are lost, duplicated and reordered.
extends: ../base.yaml
run: { seeds: 1..6 }
faults: [{ at: 0s, link: { from: all, to: all }, loss: 15%, duplicate: 30%, jitter: 20ms }]
variants:
  three-participants: {}
  five-participants: { nodes: 5, faults.0.loss: 5% }
  heavy-loss: { nodes: 2, faults.0.loss: 50% }
  late-messages: { nodes: 2, faults.0.jitter: 600ms }
