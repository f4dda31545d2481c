# Shrunk from triggered-crash.yaml, triggered-crash, seed 1. It violates exception:
# client1 receives data from server1: AssertionError: the state is lost
# Shrinking did not finish. The limit of 100 runs was reached. More runs may give a smaller scenario.

# In the original run, the failure needs the crash of server1 (unsynced: lost) at 0.308 s for 50 ms.

#            cl1 se1  cl = client · se = server
#   0.303 s  ├──▶←    server1 receives save
#   0.308 s  │   ✖    server1 crashes (lost: the creation of /app/b (/app was not synced), writes to /app/b (not
#            │        synced))
#   0.358 s  │   ↻    server1 restarts
#   0.804 s  ←◀──┤    client1 receives the response false
#   At 0.308 s, server1 lost power 5 ms after writing 1 byte to /app/b at offset 0. It lost the creation of
#   /app/b (/app was not synced), writes to /app/b (not synced).
#   The run passes if one file keeps its lost changes, which include creating /app/b.
#       at _Socket.save (moves-state.mjs:9:6)

scenario: triggered-crash-shrunk
about: A partly shrunk run that violates exception.
protocol: { main: { server: ../moves-state.mjs, client: ../reads-state.mjs } }
network: { latency: 1ms }
disk: { sync: 40ms }
run: { for: 900ms, settle: 0s, seeds: 1..1 }
clients: { count: 0 }
expect:
  always: []
  eventually: []
faults:
  - { when: { change: x, delay: 5ms }, crash: server, unsynced: lost, for: 50ms }
