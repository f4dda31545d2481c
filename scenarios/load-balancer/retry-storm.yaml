# yaml-language-server: $schema=../../schema/scenario.json
scenario: load-balancer-retry-storm
about: A one-second slowdown causes a lasting outage. Clients keep retrying, and servers waste their capacity on requests that have already timed out.
protocol: { use: load-balancer, policy: least-loaded, workers: 2, queue: 40, service: 10..30ms }
nodes: 3
clients: { count: 10, arrivals: open, rate: 21/s, timeout: 200ms }
run: { for: 6s, settle: 3s, seeds: 1..10 }
faults:
  - { at: 2s, slow: { all: server }, by: 5x, for: 1s }
expect:
  eventually: []
  sometimes: [turned-away]
variants:
  # The retries sustain the overload after its cause has ended, which is a metastable failure.
  retries:
    clients.retry: { attempts: 5, backoff: 10ms }
    expect.metrics: { goodput.mean: {}, wasted-work.mean: {}, goodput-recovery-time: { atLeast: 4s } }
  budget:
    clients.retry: { attempts: 5, backoff: 10ms, budget: 10% }
    expect.metrics: { goodput.mean: {}, wasted-work.mean: {}, goodput-recovery-time: { atMost: 3s } }
