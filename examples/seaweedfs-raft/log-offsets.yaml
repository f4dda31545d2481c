# Build the server first: CGO_ENABLED=0 go build -o server .
scenario: seaweedfs-raft-log-offsets
about: Followers damage their log files when the leader sends entries again, and lose committed entries at their next start.
protocol:
  speaks: sockets
  run: ./server {name} n1 n2 n3
  logs:
    - { match: 'became (?<role>\w+)' }
    - { match: 'applied (?<index>\d+) (?<command>.*)', observe: apply }
nodes: 3
network: { latency: 5..20ms }
run: { for: 7s, settle: 1s, seeds: 1..8, tests: [] }
expect: { always: [state-machine-safety], eventually: [] }
variants:
  late-responses:
    faults:
      # The leader's requests time out, so it resends a part of a batch that the follower has stored.
      - { at: 1s, link: { from: n2, to: n1 }, delay: 400ms, for: 1500ms }
      - { at: 3s, link: { from: n3, to: n1 }, delay: 400ms, for: 1500ms }
      - { at: 5s, kill: n1, for: forever }
      - { at: 5s, kill: [n2, n3], for: 10ms }
    expect: { always: [], eventually: null, violated: [state-machine-safety] }
  control:
    faults:
      - { at: 5s, kill: n1, for: forever }
      - { at: 5s, kill: [n2, n3], for: 10ms }
