# yaml-language-server: $schema=../../schema/scenario.json
scenario: load-balancer-random-faults-with-dns
about: Random faults with DNS, the two-choices policy, deep health checks, and an operator who removes and re-adds a server.
protocol: { use: load-balancer, policy: two-choices, check: deep, slowStart: 500ms, ttl: 300ms, workers: 2, queue: 4 }
nodes: { dns: 1, balancer: 2, server: 5 }
clients: { count: 6, arrivals: open, rate: 40/s, hedge: 50ms, retry: { attempts: 20, budget: 50% } }
run: { for: 5s, settle: 2s, seeds: 1..100 }
nemesis:
  - { crash: any, every: 1s, for: 100ms..1s }
  - { crash: balancer, every: 2s, for: 100ms..1s }
  - { slow: any, by: 10x, every: 1s, for: 500ms }
  - { pause: any, every: 2s, for: 100..500ms }
  - { link: { from: all, to: all }, loss: 5%, every: 2s, for: 300ms }
  - { reconfigure: { remove: server1 }, every: 2s }
  - { reconfigure: { add: server1 }, every: 2s }
expect:
  eventually: [{ progress: true, within: 1500ms, after: settle }]
  sometimes: [server-lost, turned-away, drained]
