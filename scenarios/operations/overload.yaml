# yaml-language-server: $schema=../../schema/scenario.json
scenario: overload
about: Requests queue while the clients' link is slow for a second. Whether the backlog ever clears depends on how often clients retry.
protocol: raft
nodes: 3
clients: { arrivals: open, count: 2, rate: 60/s, timeout: 100ms }
run: { for: 10s, settle: 4s, seeds: 1..30 }
faults:
  # The link can carry almost twice the offered load.
  - { at: 0s, link: { from: [c1, c2], to: all }, rate: 12KB/s, for: forever }
  - { at: 3s, link: { from: [c1, c2], to: all }, rate: 2KB/s, for: 1s }
variants:
  # A few retries with exponential backoff let the queue drain.
  ends:
    clients.retry: { attempts: 5, backoff: 50ms, growth: 2x, jitter: 50%, budget: 10% }
    expect.eventually: [{ progress: true, within: 1s, after: settle }]
    expect.sometimes: [message-queued]
  # Retries of queued requests keep the link overloaded long after it has recovered.
  does-not-end:
    clients.retry: { attempts: 20, backoff: 10ms }
    expect.violated: [progress]
    expect.always: all
    expect.sometimes: [message-queued]
