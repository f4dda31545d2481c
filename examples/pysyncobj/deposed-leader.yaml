# The leader accepts writes while it is cut off, and receives a snapshot when it returns.
extends: ./store.yaml
scenario: pysyncobj-deposed-leader
clients: { count: 3, rate: 10/s, timeout: 300ms, ask: any, until: settle }
# On a slow link, the old leader has time to apply entries between two chunks of the snapshot.
network: { bandwidth: 100KB/s }
faults: [{ at: 2s, isolate: leader }]
run: { for: 7s, settle: 6s, seeds: 1..20 }
# A client that stops may abandon its last operation, which would miss the deadline of progress.
expect: { always: [state-machine-safety], eventually: [] }
