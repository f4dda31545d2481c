# Each variant plants one integration error (see bugs.go) and fails in a way that clients can see.
# To run the same faults without the errors, add: --set protocol.run.2=none
scenario: etcd-bugs
protocol: { run: [./kv37, -bug, none], speaks: maelstrom }
nodes: 3
clients: { count: 4, workload: lin-kv, rate: 20/s, keys: 2, mix: { read: 3, write: 1 }, ask: any }
network: { latency: 2..5ms }
run: { for: 1500ms, settle: 0s, seeds: 1..8 }
expect: { always: [linearizable], eventually: [] }
variants:
  # The followers acknowledge an entry, lose it in a crash, and elect a leader without it.
  send-before-persist:
    protocol.run.2: send-before-persist
    faults:
      - { at: 600ms, disk: { all: follower }, stall: true, for: 200ms }
      - { at: 790ms, crash: { all: follower }, for: 20ms }
      - { at: 790ms, crash: leader }
  # A follower forgets its vote for a new leader, and helps the old leader to commit.
  hardstate-not-saved:
    protocol.run.2: hardstate-not-saved
    faults:
      - { at: 500ms, pause: leader, for: 320ms }
      - { when: { observe: leader, nth: 2 }, isolate: sender, for: 500ms }
      - { when: { observe: leader, nth: 2 }, restart: follower }
  # n3 votes for both n1 and n2 in one term.
  vote-not-saved:
    protocol.run.2: vote-not-saved
    faults:
      - { at: 0s, partition: [[n1], [n2]] }
      - { when: { send: MsgVoteResp, every: true }, message: { delay: 100ms } }
      - { when: { durable: hardstate, node: n3, delay: 1ms }, restart: n3 }
  # A crash tears the write with which n3 catches up, and n3 cannot start again.
  hardstate-first:
    protocol.run.2: hardstate-first
    faults:
      - { at: 0s, crash: n3, for: 800ms }
      - { when: { write: hardstate, node: n3, nth: 2 }, crash: n3, torn: true, for: 10ms }
  # n1 recovers a log that ends in an old term, and so votes for n3, which lacks a committed entry.
  no-truncate:
    protocol.run.2: no-truncate
    clients: { count: 4, workload: lin-kv, rate: 50/s, keys: 4, mix: { read: 1, write: 1 }, timeout: 30ms, ask: any }
    run.for: 2500ms
    faults:
      - { at: 400ms, reconfigure: { transfer: n1 } }
      - { at: 600ms, partition: [[n1, c1, c2, c3, c4], [n2, n3]], for: 700ms }
      - { at: 1100ms, reconfigure: { transfer: n2 } }
      - { at: 1290ms, crash: n3, for: 110ms }
      - { at: 1400ms, restart: n1 }
      - { at: 1400ms, crash: n2 }
  # A leader without a quorum acknowledges writes.
  apply-uncommitted:
    protocol.run.2: apply-uncommitted
    faults: [{ at: 500ms, block: { from: leader, to: { all: follower } } }]
  # A late duplicate of a write overwrites a newer value.
  no-dedup:
    protocol.run.2: no-dedup
    clients.keys: 1
    faults: [{ at: 400ms, link: { from: { all: follower }, to: leader }, duplicate: 100%, delay: 0..80ms }]
  # A follower that catches up from a snapshot serves its old values.
  snapshot-not-applied:
    protocol.run: [./kv37, -bug, snapshot-not-applied, -compact, 3]
    clients.keys: 8
    faults: [{ at: 400ms, crash: follower, for: 600ms }]
  # The leader never repeats a lost snapshot, so the clients of n3 wait forever.
  snapshot-not-reported:
    protocol.run: [./kv37, -bug, snapshot-not-reported, -compact, 1]
    clients.ask: [n3]
    run: { for: 1s, settle: 2s, seeds: 1..8 }
    expect.eventually: [{ progress: true, within: 2s, after: settle }]
    faults:
      - { at: 0s, crash: n3, for: 600ms }
      - { when: { send: MsgSnap }, message: drop }
  # A follower learns the read index before the entries that it covers.
  read-before-apply:
    protocol.run.2: read-before-apply
    faults: [{ when: { send: MsgApp, to: n3, every: true }, message: { delay: 60ms } }]
  # A paused leader resumes before it learns that it has been deposed.
  leader-reads:
    protocol.run.2: leader-reads
    faults:
      - { at: 500ms, block: { from: { all: follower }, to: leader } }
      - { at: 500ms, pause: leader, for: 700ms }
  # A follower that hears nothing from the leader serves old values.
  local-reads:
    protocol.run.2: local-reads
    faults: [{ at: 500ms, block: { from: leader, to: { any: 1, of: follower } } }]
